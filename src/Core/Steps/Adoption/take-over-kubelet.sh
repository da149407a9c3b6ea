@UNIT_FUNCTIONS@
. as-left-functions.sh
trap note_sums EXIT
. found-kubelet-functions.sh
found=/var/lib/clusterpanel/found-kubelet drop_ins=/etc/systemd/system/kubelet.service.d flags=/var/lib/kubelet/kubeadm-flags.env
changed="/etc/systemd/system/kubelet.service $drop_ins/05-found.conf $drop_ins/10-kubeadm.conf $drop_ins/containerd.conf $flags
  /etc/kubernetes/kubelet.conf"
restart() { systemctl daemon-reload; systemctl reenable -q kubelet; systemctl restart kubelet; }
point() { sed -i 's|^\( *server:\).*|\1 https://@ENDPOINT@|' "$(readlink -f "$1")"; }

# Only once, because a later attempt would find the panel's own work.
if [ ! -d $found ]; then
  pid=$(systemctl show -p MainPID kubelet | cut -d = -f 2)
  [ "$pid" != 0 ] || { echo "kubelet does not run, so its flags are unknown" >&2; exit 1; }
  rm -rf $found.new
  mkdir -m 700 $found.new
  running_flags "$pid" > $found.new/flags
  if [ -e $drop_ins/05-found.conf ]; then cat $drop_ins/05-found.conf; else other_settings; fi > $found.new/settings
  for file in $changed; do [ ! -e "$file" ] || cp -a "$file" $found.new/; done
  sync
  mv $found.new $found
fi

# Upgrades replace the programs in /usr/bin, and those in /usr/local/bin would come first.
for name in kubeadm kubectl kubelet; do
  if [ ! -e /usr/local/bin/$name ] || [ "$(readlink -f /usr/local/bin/$name)" = /usr/bin/$name ]; then continue; fi
  will_write /usr/bin/$name
  cp /usr/local/bin/$name /usr/bin/.$name.clusterpanel
  mv -f /usr/bin/.$name.clusterpanel /usr/bin/$name
  ln -sf /usr/bin/$name /usr/local/bin/$name
done

. write-kubelet-unit.sh
will_write $drop_ins/05-found.conf
cp $found/settings $drop_ins/05-found.conf
# Sealos's file has flags that later kubelets reject. In kubeadm's own file, upgrades take them out.
! grep -qs container-runtime=remote $drop_ins/containerd.conf || rm $drop_ins/containerd.conf
grep -q '^--hostname-override=' $found/flags || echo --hostname-override=@NODE@ >> $found/flags
grep -hsv '^ *#' $flags /etc/default/kubelet /etc/sysconfig/kubelet $drop_ins/*.conf | tr -s "\"' " '\n' |
  sed 's/^KUBELET_[A-Z_]*=//' > $found/given
lacking=$(grep -vxF -f $found/given $found/flags | tr '\n' ' ')
own=$(sed -n 's/^KUBELET_KUBEADM_ARGS="\{0,1\}\([^"]*\).*/\1/p' $flags)
{ grep -v ^KUBELET_KUBEADM_ARGS= $flags || :; printf 'KUBELET_KUBEADM_ARGS="%s"\n' "$lacking$own"; } > $flags.clusterpanel
mv -f $flags.clusterpanel $flags
point /etc/kubernetes/kubelet.conf
sync

if ! { restart && stays_connected @ADDRESS@; }; then
  journalctl -u kubelet -n 5 -o cat --no-pager >&2 || :
  for file in $changed; do
    rm -f "$file"
    [ ! -e "$found/${file##*/}" ] || cp -a "$found/${file##*/}" "$file"
  done
  restart
  rm -rf $found
  echo "kubelet did not connect to @ENDPOINT@, so it runs as before again" >&2
  exit 1
fi
for name in admin super-admin; do [ ! -e /etc/kubernetes/$name.conf ] || point /etc/kubernetes/$name.conf; done
rm -rf $found
