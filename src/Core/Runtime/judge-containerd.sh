## Prints what is wrong with containerd and ends the script, or continues. $whose is "ours" or "foreign".
## Reads: $whose
. read-containerd-function.sh
read_containerd
[ -z "$unfit" ] || { echo "$whose $unfit"; exit 0; }
[ "$driver" = @CGROUP_DRIVER@ ] || { echo "$whose with another cgroup driver"; exit 0; }
# 1.6 is 1006.
number=$(echo "$version" | awk -F . '{ print $1 * 1000 + $2 }')
if [ "$version" ] && { [ "$number" -lt @OLDEST@ ] || [ "$number" -gt @NEWEST@ ]; }; then
  echo "$whose in a version that this kubelet cannot use: $version"
  exit 0
fi
[ -d /etc/cni/net.d ] || { echo "without CNI: its configuration directory was deleted while it ran"; exit 0; }
# containerd also runs if its plugin for kubelet has failed. A new host gets crictl later.
if [ "$whose" = ours ] && [ -e /etc/crictl.yaml ] && crictl=$(command -v crictl) && ! said=$(timeout 20 crictl ps -q 2>&1); then
  echo "no response to $crictl (see journalctl -u containerd, or replace an old crictl): $(echo "$said" | tail -n 1)"
  exit 0
fi
