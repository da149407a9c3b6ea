. sandbox-image-function.sh
# The configuration of an existing containerd can name a pause image that the host cannot download.
pause=$(sandbox)
if [ "$pause" ] && ! ctr -n k8s.io images ls -q | grep -qxF "$pause"; then
  ctr -n k8s.io images tag @PAUSE@ "$pause"
fi
