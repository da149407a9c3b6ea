## "running_flags PID" prints a process's flags, one in each line, except those that the panel's unit has itself.
running_flags() {
  tr '\0' '\n' < "/proc/$1/cmdline" | awk '
    NR > 1 && /^-/ { if (flag) print flag; flag = $0; next }
    NR > 1 { flag = flag "=" $0 }
    END { if (flag) print flag }' | sed -E '/^--(bootstrap-kubeconfig|kubeconfig|config)=/d'
}
## "other_settings" prints what kubelet's unit and kubeadm's drop-in have besides flags, such as Sealos's script before each start.
other_settings() {
  echo '# What the unit had before ClusterPanel took over this node.'
  systemctl cat kubelet | awk '
    /^# \/[^ ]*$/ { is_replaced = /\/(kubelet[.]service|10-kubeadm[.]conf)$/ }
    !is_replaced || /^[ \t]*([#;]|$)/ { next }
    sub(/\\[ \t]*$/, " ") { line = line $0; next }
    { $0 = line $0; line = ""; sub(/^[ \t]+/, "") }
    /^\[/ { section = $0; next }
    section ~ /Install/ || /^(Description|Documentation|ExecStart|Restart|RestartSec|StartLimitInterval) *=/ { next }
    /^Environment *= *"?KUBELET_[A-Z_]*=/ || /^EnvironmentFile *=.*\/(kubeadm-flags[.]env|(default|sysconfig)\/kubelet)$/ { next }
    { if (section != shown) print (shown = section); print }'
}
## "stays_connected ADDRESS" is true if one kubelet process has had a connection to it for five seconds.
stays_connected() {
  steady=0 last='' end=$(($(date +%s) + 90))
  while [ "$steady" -lt 5 ]; do
    [ "$(date +%s)" -lt "$end" ] || return 1
    sleep 1
    pid=$(systemctl show -p MainPID kubelet)
    if [ "$pid" = "$last" ] && ss -tnp state established dst "$1" | grep -q '"kubelet"'; then steady=$((steady + 1)); else steady=0; fi
    last=$pid
  done
}
