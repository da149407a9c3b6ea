. tools-functions.sh
. delete-functions.sh
. restart-runtime-function.sh
delete $private.new $private.old
trap 'delete $private.new' EXIT
mkdir -p $private.new/bin
cd $private.new
cat > busybox.gz
checksum=$(sha256sum < busybox.gz)
# The first 4 MiB are a program that unpacks the rest.
gzip -d busybox.gz
chmod 755 busybox
tail -c +4194305 busybox | ./busybox tar -xJf -
rm busybox
sha256sum run lib/* programs/* xtables/* > sums
# Without the tools of an earlier run.
PATH=${PATH%:*}
missing=$(missing_tools | xargs)
for name in $missing; do ln -s ../run "bin/$name"; done
if [ -e bin/iptables ]; then
  for name in iptables iptables-legacy iptables-nft ip6tables ip6tables-legacy ip6tables-nft; do
    for suffix in '' -save -restore; do ln -sf ../run "bin/$name$suffix"; done
  done
  # The back end that the host already uses, as kube-proxy chooses it. Rules in the other one would not work together with them.
  rules() { "bin/iptables-$1-save" 2> /dev/null | grep -c '^-A' || :; }
  if [ -s $private/back-end ]; then
    cat $private/back-end
  elif has_old_kernel || ! bin/iptables-nft-save > /dev/null 2>&1 || [ "$(rules legacy)" -gt "$(rules nft)" ]; then
    echo legacy
  else
    echo nft
  fi > back-end
fi
cd /
[ ! -d $private ] || mv $private $private.old
mv $private.new $private
delete $private.old
# CNI plugins get the PATH of containerd, and with Docker that of kubelet. The owner's own PATH for these units stays in front.
for unit in kubelet containerd; do
  path=$({ echo "PATH=$PATH"; systemctl show-environment; systemctl show -p Environment $unit | tr ' ' '\n'; } |
    sed -n 's/^\(Environment=\)\{0,1\}PATH=//p' | tail -n 1)
  folder=/usr/local/lib/systemd/system/$unit.service.d
  mkdir -p $folder
  printf '[Service]\nEnvironment="PATH=%s"\n' "${path%":$private/bin"}:$private/bin" > $folder/zz-clusterpanel-tools.conf
done
systemctl daemon-reload
# The pod network of a host that already is a node works without the new PATH.
if [ -e $private/bin/iptables ] && [ ! -e /etc/kubernetes/kubelet.conf ] && systemctl is-active -q containerd; then
  restart_runtime containerd
fi
echo "${checksum%% *}" > $private/checksum
echo "from the panel: ${missing:-none}"
