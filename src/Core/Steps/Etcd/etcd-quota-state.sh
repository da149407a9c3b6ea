. environment.sh
grep -q -x -e ' *- @ARGUMENT@' /etc/kubernetes/manifests/etcd.yaml || { echo "its manifest has another quota"; exit 0; }
if pgrep -a -x etcd | grep -q -e '@ARGUMENT@'; then echo right; else echo "it runs with another quota"; fi
