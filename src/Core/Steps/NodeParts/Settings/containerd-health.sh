. read-containerd-function.sh
read_containerd
case $unfit in
  '') [ "$driver" = @CGROUP_DRIVER@ ] || echo "containerd cgroups" ;;
  'without CRI') echo "containerd cri" ;;
  ## Another tool can have put the plugins where its containerd looks for them.
  'with another bin_dir') @HAS_OTHER_MAKER@ || echo "containerd plugins" ;;
esac
. sandbox-image-function.sh
## Running pods keep their sandboxes, so an image that an offline site cannot pull would show only at the next start of a pod. The file
## comes first, because that is cheaper, and because containerd 2.0 can dump its default instead.
images=$([ "$unfit" ] || timeout 5 ctr -n k8s.io images list -q 2> /dev/null)
pauses=$(echo "$images" | grep '/pause:')
if [ "$pauses" ] && ! sed -n "s/^ *sandbox[_a-z]* *= *[\"']\([^\"']*\).*/\1/p" "${file:?}" | grep -qxF "$pauses"; then
  wanted=$(sandbox)
  echo "$images" | grep -qF "${wanted#*@}" || echo "pause $wanted"
fi
