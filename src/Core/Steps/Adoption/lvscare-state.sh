for manifest in /etc/kubernetes/manifests/*lvscare*; do
  [ ! -e "$manifest" ] || { echo "$manifest exists"; exit 0; }
done
if pgrep -x lvscare > /dev/null; then echo "lvscare runs"; else echo right; fi
