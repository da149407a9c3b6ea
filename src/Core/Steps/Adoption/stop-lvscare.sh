aside=/etc/kubernetes/reverted-manifests
for manifest in /etc/kubernetes/manifests/*lvscare*; do
  [ -e "$manifest" ] || continue
  mkdir -p $aside
  mv -f "$manifest" $aside/
  echo "${manifest##*/} is now in $aside"
done
# kubelet looks at the folder every 20 s, and gives a pod 30 s to end.
i=0
while pgrep -x lvscare > /dev/null && [ $i -lt 100 ]; do
  i=$((i + 1))
  sleep 1
done
