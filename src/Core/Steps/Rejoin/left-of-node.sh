. environment.sh
. node-files-function.sh
! systemctl is-active -q kubelet || echo "unit kubelet runs"
node_files
