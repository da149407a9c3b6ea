. install-program-function.sh
. cgroup-driver-function.sh
. pause-image-function.sh
. check-containerd-function.sh
settings=/etc/containerd/config.toml unit=/etc/systemd/system/containerd.service edited=''
default_settings() {
  # With these defaults of containerd 2, its plugin for kubelet does not start before Linux 4.11.
  containerd config default | with_pause_image | with_cgroup_driver | case $(uname -r) in
    3.* | 4.[0-9].* | 4.10.*) sed 's/^\( *enable_unprivileged_[a-z]* = \)true/\1false/' ;;
    *) cat ;;
  esac
}
values() {
  sed '/^# clusterpanel begin/,/^# clusterpanel end/d' | with_pause_image | grep -v -e SystemdCgroup -e '^ *[[#]' | tr -d ' \n'
}
. reads-settings-function.sh
: > @MARK@
# Not directly to /, where tar would replace links to other disks by directories, and change owners and modes. The rest of the archive is
# not installed: a pod network that has the same addresses on every host, and files for a cloud.
files=@KUBE@/containerd/files
rm -rf "$files"
mkdir -p "$files"
tar -C "$files" --no-same-owner -xvzf @BUNDLE@ > "$files.txt"
mv -f "$files.txt" @BUNDLE@.txt
# A node keeps the containerd that works until the new one is known to run.
if [ -e /etc/kubernetes/kubelet.conf ]; then
  if [ -s "$settings" ] && [ "$(values < "$settings")" != "$(default_settings | values)" ]; then edited=yes; fi
  chmod -R u+x "$files/usr/local"
  path=$PATH
  PATH=$files/usr/local/sbin:$files/usr/local/bin:$PATH
  check_containerd
  if [ "$edited" ] && ! reads_settings; then
    echo "the package's containerd cannot use $settings, which has your own settings: correct it, or move it away for the defaults" >&2
    exit 1
  fi
  PATH=$path
fi
# The crictl of an earlier archive would hide the package's, and containerd 2 does not understand old ones.
if [ ! -e "$files/usr/local/bin/crictl" ]; then
  for d in /usr/local/bin/ /usr/bin/; do [ ! -e "${d}crictl" ] || install_program @KUBE@/bin/crictl "$d"; done
fi
for f in "$files/usr/local/bin/"*; do install_program "$f" /usr/local/bin/; done
for f in "$files/usr/local/sbin/"*; do install_program "$f" /usr/local/sbin/; done
for f in "$files/opt/cni/bin/"*; do
  plugin=/opt/cni/bin/${f##*/}
  # On a node that had Docker, the pod network has installed its own plugins, and works with them.
  if [ -e /etc/kubernetes/kubelet.conf ] && [ -e "$plugin" ] && ! grep -qsxF "$plugin" /var/lib/clusterpanel/before/kept; then continue; fi
  install_program "$f" /opt/cni/bin/
done
keep /etc/systemd/system/containerd.service /etc/containerd/config.toml /etc/crictl.yaml
# A node keeps its file. If the owner of a new host has a link there, its target must not change.
if [ ! -e /etc/kubernetes/kubelet.conf ] || [ ! -s /etc/crictl.yaml ]; then rm -f /etc/crictl.yaml; fi
# A node's unit works with every version, and can have its owner's proxy or limits.
if [ ! -e /etc/kubernetes/kubelet.conf ] || [ ! -s "$unit" ]; then
  rm -f "$unit"
  cp "$files/etc/systemd/system/containerd.service" "$unit"
fi
rm -rf "$files"
check_containerd
mkdir -p /etc/containerd /etc/cni/net.d
if [ "$edited" ]; then
  echo "$settings stays, because it differs from the defaults"
else
  default_settings > "$settings.new"
  mv -f "$settings.new" "$settings"
fi
[ -e /etc/crictl.yaml ] || printf 'runtime-endpoint: unix:///run/containerd/containerd.sock\n' > /etc/crictl.yaml
