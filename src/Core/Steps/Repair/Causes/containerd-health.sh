. environment.sh
. read-containerd-function.sh
read_containerd
case $unfit in
  '') [ "$driver" = @CGROUP_DRIVER@ ] || echo "containerd cgroups" ;;
  'without CRI') echo "containerd cri" ;;
  'with another bin_dir') echo "containerd plugins" ;;
esac
