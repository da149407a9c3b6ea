## Exits with 1, and prints why, unless this master's API server accepts its admin.conf and refuses the earlier ones.
ask() { @KUBECTL@ --server 'https://@ADDRESS@:@PORT@' auth can-i "$@" 2>&1 | tail -n 1; }
answer=$(ask get secrets --all-namespaces)
[ "$answer" = yes ] || { echo "the new admin.conf gets: $answer"; exit 1; }
groups='@GROUPS@'
for group in $groups; do
  answer=$(ask get secrets --all-namespaces --as @USER@ --as-group "$group")
  case $answer in no*) ;; *) echo "the group $group may read Secrets: $answer"; exit 1 ;; esac
done
