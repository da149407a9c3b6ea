if [ -e @WORK@/etcd.yaml ] || grep -q force-new-cluster /etc/kubernetes/manifests/etcd.yaml 2>/dev/null; then
  echo yes
else
  echo no
fi
