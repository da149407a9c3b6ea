. environment.sh
grep -q -x -e ' *- @ARGUMENT@' /etc/kubernetes/manifests/etcd.yaml || { echo "its manifest has another quota"; exit 0; }
## A user's etcd has its own network.
if pgrep --ns $$ --nslist net -a -x etcd | grep -q -e '@ARGUMENT@'; then echo right; else echo "it runs with another quota"; fi
