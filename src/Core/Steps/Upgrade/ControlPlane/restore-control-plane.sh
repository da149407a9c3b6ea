. etcd-function.sh
. etcd-works-function.sh
. kept-manifests-functions.sh
if [ -e "$begun" ]; then
  put_back missing
  put_back broken
  if [ "$returned" ]; then await_returned; else echo "every static pod works with its manifest"; fi
fi
