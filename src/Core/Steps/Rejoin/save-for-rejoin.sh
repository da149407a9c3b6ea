[ ! -s /etc/kubernetes/admin.conf ] || set_admin_login /etc/kubernetes/admin.conf
# For files without a checksum, the time of the join decides, and the next one changes it.
for file in $(listed kept | grep -v ' ') /etc/hostname /etc/resolv.conf /etc/containerd/config.toml; do will_edit "$file"; done
note_sums
# The join writes these files again. keep-kubelet-flags.sh brings the owner's flags back.
units='/etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf'
flags=/var/lib/clusterpanel/kubelet-flags
if [ ! -e $flags ] || [ -e /var/lib/clusterpanel/kubeadm/joined ]; then
  for file in /var/lib/kubelet/kubeadm-flags.env $units; do
    grep -sE '^ *(KUBELET_KUBEADM_ARGS=|Environment *= *"?KUBELET_|ExecStart *=|--)' "$file" || :
  done | sed 's/KUBELET_[A-Z_]*=/ /g' | tr -d "\"'\\\\" | awk '{
    for (i = 1; i <= NF; i++) if ($i ~ /^--[a-z]/) print ($i !~ /=/ && $(i + 1) ~ /^[^-$]/) ? $i "=" $(i + 1) : $i }' > $flags.new
  mv -f $flags.new $flags
fi
for name in kubeadm kubelet put-aside recovery restore settings/files settings/previous settings/previous-etcd; do
  delete "/var/lib/clusterpanel/$name"
done
rm -f /var/lib/clusterpanel/installed/*.asked
for file in $units; do is_as_left "$file" || put_aside "$file"; done
