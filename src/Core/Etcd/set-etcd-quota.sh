. edit-etcd-functions.sh
grep -qx ' *- etcd' "$manifest" || { echo "etcd's manifest does not contain the command etcd" >&2; exit 1; }
edit_etcd '
  /^ *- --quota-backend-bytes=/ { next }
  { print }
  /^ *- etcd$/ { sub(/etcd$/, "@ARGUMENT@"); print }'
