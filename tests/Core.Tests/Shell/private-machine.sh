#!/bin/bash
# Runs FOLDER/main in a machine whose root is in memory. It sees this machine's /usr, but can write to nothing outside.
# Usage, in new namespaces: private-machine.sh FOLDER SHELL
set -eu
root=$1/root
mkdir -p "$root"
mount -t tmpfs -o mode=755 root "$root"
cd "$root"
mkdir -p .usr/{upper,work} dev etc/{alternatives,sysctl.d,modules-load.d,systemd/system} opt proc root run srv test tmp usr var/{lib,log}
mount -t overlay -o lowerdir=/usr,upperdir=.usr/upper,workdir=.usr/work usr usr
mount -t tmpfs local usr/local
mkdir usr/local/{bin,lib,sbin}
for name in bin lib lib64 sbin; do ln -s usr/$name $name; done
ln -s /run var/run
[ ! -d /etc/alternatives ] || mount --bind -o ro /etc/alternatives etc/alternatives
mount --bind -o ro "$1" test
for name in null urandom fuse; do [ ! -e /dev/$name ] || cp -a /dev/$name dev/; done
ln -s /proc/self/fd dev/fd
mount -t proc proc proc
# No namespace covers these, except for the hostname.
mount --bind proc/sys/kernel/hostname proc/sys/kernel/hostname
for name in fs kernel vm; do mount --rbind proc/sys/$name proc/sys/$name; mount -o remount,bind,ro proc/sys/$name; done
cp /etc/passwd /etc/group etc/
touch etc/{fstab,hosts,machine-id}
ln -sf "$2" usr/bin/sh
rm -f usr/bin/{containerd,crictl,ctr,docker,dockerd,kubeadm,kubectl,kubelet} usr/sbin/{dockerd,ufw}
for name in ldconfig modprobe swapon systemctl; do
  printf '#!/bin/sh\necho "%s $*" >> /tmp/calls\ncase $1 in is-*) exit 3 ;; esac\n' $name > usr/local/sbin/$name
  chmod +x usr/local/sbin/$name
done
exec chroot . env -i LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin bash -eEu /test/main
