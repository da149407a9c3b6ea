. install-program-function.sh
. cgroup-driver-function.sh
. pause-image-function.sh
. check-containerd-function.sh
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
  chmod -R u+x "$files/usr/local"
  path=$PATH
  PATH=$files/usr/local/sbin:$files/usr/local/bin:$PATH
  check_containerd
  PATH=$path
fi
# The crictl of an earlier archive would hide the package's, and containerd 2 does not understand old ones.
if [ ! -e "$files/usr/local/bin/crictl" ]; then
  for d in /usr/local/bin/ /usr/bin/; do [ ! -e "${d}crictl" ] || install_program @KUBE@/bin/crictl "$d"; done
fi
for f in "$files/usr/local/bin/"*; do install_program "$f" /usr/local/bin/; done
for f in "$files/usr/local/sbin/"*; do install_program "$f" /usr/local/sbin/; done
for f in "$files/opt/cni/bin/"*; do install_program "$f" /opt/cni/bin/; done
keep /etc/systemd/system/containerd.service /etc/containerd/config.toml /etc/crictl.yaml
# If the owner has a link there, its target must not change.
rm -f /etc/systemd/system/containerd.service /etc/crictl.yaml
cp "$files/etc/systemd/system/containerd.service" /etc/systemd/system/
rm -rf "$files"
check_containerd
mkdir -p /etc/containerd /etc/cni/net.d
containerd config default | with_pause_image | with_cgroup_driver > /etc/containerd/config.toml.new
# With these defaults of containerd 2, its plugin for kubelet does not start before Linux 4.11.
case $(uname -r) in
  3.* | 4.[0-9].* | 4.10.*) sed -i 's/^\( *enable_unprivileged_[a-z]* = \)true/\1false/' /etc/containerd/config.toml.new ;;
esac
if [ -e /etc/kubernetes/kubelet.conf ] && [ -e /etc/containerd/config.toml ]; then
  ## Named by its content, so that a second run does not replace it with the new one. It can have passwords.
  copy=/var/lib/clusterpanel/containerd-$(sha256sum < /etc/containerd/config.toml | cut -c 1-8).toml
  (umask 077 && cat /etc/containerd/config.toml > "$copy")
  echo "containerd gets a new config.toml; take your own settings from the previous one: $copy"
fi
mv -f /etc/containerd/config.toml.new /etc/containerd/config.toml
printf 'runtime-endpoint: unix:///run/containerd/containerd.sock\n' > /etc/crictl.yaml
