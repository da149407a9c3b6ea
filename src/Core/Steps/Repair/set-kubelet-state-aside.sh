. damaged-state-function.sh
# kubelet is active for a moment after each start, and its last words count only while it is not.
systemctl stop kubelet
trap 'systemctl start kubelet' EXIT
for file in $(damaged_state); do
  copy=/var/lib/clusterpanel/${file##*/}-before-repair-$(date -u +%Y%m%d-%H%M%S)
  mv "$file" "$copy"
  echo "$file is kept in $copy."
done
