## Prints "FILE NAME" for each flag of kubelet. Only feature gates have their value, because systemd alone knows how others are quoted.
. environment.sh
for f in /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet \
  /etc/systemd/system/kubelet.service.d/*.conf /usr/lib/systemd/system/kubelet.service.d/*.conf; do
  case $f in */10-kubeadm.conf) continue ;; esac
  [ -f "$f" ] || continue
  # Other lines can have the flags of other programs.
  grep -v '^ *[#;]' "$f" | awk '{ if (sub(/\\$/, "")) printf "%s ", $0; else print }' |
    grep -E '^[[:space:]]*(--|KUBELET_(EXTRA|KUBEADM)_ARGS=|Environment=.*KUBELET_EXTRA_ARGS=|ExecStart=[^ ]*/kubelet )' | tr -d "\"'\\\\" |
    grep -oE '(^|[[:space:]=])--(feature[-_]gates[= ]+[A-Za-z0-9=,]+|[a-z][a-z0-9_-]*)' | sed "s|^[^-]*--||; s|  *|=|; s|^|$f |"
done
