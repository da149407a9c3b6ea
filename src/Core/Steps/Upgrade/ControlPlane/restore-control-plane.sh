. etcd-function.sh
. etcd-works-function.sh
. kept-manifests-functions.sh
. rollback-copies-functions.sh
if [ -e "$begun" ]; then
  if restore_copies; then forget_copies; fi
  put_back missing
  put_back broken
  if [ "$returned" ]; then await_returned; else echo "every static pod works with its manifest"; fi
fi
