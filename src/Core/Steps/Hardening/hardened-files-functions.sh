## "open_files" prints the files that others than their owner can access. $delay has the seconds by which kubelet may delay a shutdown, or
## is empty, and $delay_file tells logind.
## kubeadm and the panel write the hardened files anew in a join and in an upgrade.
## Sets: $delay $delay_file
delay_file=/etc/systemd/logind.conf.d/99-kubelet.conf delay='@DELAY@'
open_files() {
  find -H /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/10-kubeadm.conf /var/lib/kubelet/config.yaml \
    /var/lib/etcd -maxdepth 0 -perm /077 2> /dev/null || :
}
lacks_delay() { [ "$delay" ] && [ ! -e $delay_file ]; }
