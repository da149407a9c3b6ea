. dns-placement-functions.sh
## Reads again, because the command can be repeated after a lost connection, and must never end the last pod that serves.
now=$(placement)
case $now in
  replaced) dns delete pod -l k8s-app=kube-dns,clusterpanel-spare --wait=false ;;
  crowded*) dns delete pod "${now##* }" --wait=false ;;
esac
