. start-kubelet-functions.sh
cp -p "$kubelet_config" config.yaml || :
cat > config.yaml
node_goes_back || :
# What kubeadm adds on each node.
if ! grep -q '^resolvConf:' config.yaml && systemctl is-active -q systemd-resolved; then
  apply_patch config.yaml merge 'resolvConf: /run/systemd/resolve/resolv.conf'
fi
apply_patch config.yaml merge "$(cat /var/lib/kubelet/instance-config.yaml 2> /dev/null || echo '{}')"
patch_file kubeletconfiguration config.yaml || exit @REJECTED@
cp -p "$kubelet_flags" flags
NAMES=@NAMES@ FLAGS=@FLAGS@ awk '
  ENVIRON["NAMES"] != "" && sub(/^KUBELET_KUBEADM_ARGS="?/, " ") {
    sub(/"$/, "")
    count = split($0, flags, / +--/)
    rest = ""
    for (i = 2; i <= count; i++) {
      name = flags[i]
      sub(/[= ].*/, "", name)
      if (!index(" " ENVIRON["NAMES"] " ", " " name " ")) rest = rest " --" flags[i]
    }
    $0 = "KUBELET_KUBEADM_ARGS=\"" substr(rest ENVIRON["FLAGS"], 2) "\""
  }
  { print }' "$kubelet_flags" > flags

# An empty patch gives both files the same form.
if cp "$kubelet_config" current.yaml && apply_patch current.yaml merge '{}' && cmp -s current.yaml config.yaml &&
  cmp -s flags "$kubelet_flags"; then
  echo "kubelet already has these settings"
  exit 0
fi
keep_copies
replace_file config.yaml "$kubelet_config"
replace_file flags "$kubelet_flags"
echo "restarting kubelet"
if ! start_kubelet; then
  error=$reason
  outcome="this node has its previous settings again"
  node_goes_back || outcome="also with its previous settings, kubelet is not back yet"
  echo "$error ($outcome)" >&2
  exit @REJECTED@
fi
forget_copies
