## "read_docker" sets $unfit to what kubelet cannot use, or to nothing, and $said to the output of "docker version".
## Sets: $said $unfit
read_docker() {
  said='' unfit=
  if ! systemctl is-active -q docker; then unfit=stopped; return; fi
  said=$(timeout 10 docker version 2>/dev/null) || { unfit="unresponsive"; return; }
  # The server must still support the API version that kubelet uses.
  oldest=$(echo "$said" | sed -n 's/.*minimum version 1[.]\([0-9]*\)).*/\1/p')
  if [ "${oldest:-0}" -gt 38 ]; then
    unfit="too new for this kubelet"
  # With this setting, SELinux denies the control plane access to files that kubeadm mounts.
  elif [ "$(getenforce 2>/dev/null)" = Enforcing ] && timeout 10 docker info 2>/dev/null | grep -Eq '^ *(name=)?selinux *$'; then
    unfit="with selinux-enabled"
  fi
}
