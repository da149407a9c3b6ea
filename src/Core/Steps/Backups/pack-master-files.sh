. environment.sh
cd / || exit
for path in etc/kubernetes/pki etc/kubernetes/manifests etc/kubernetes/admin.conf etc/kubernetes/clusterpanel; do
  [ ! -e "$path" ] || set -- "$@" "$path"
done
while IFS= read -r path; do
  [ -z "$(find -L "$path" -maxdepth 0 -type f -size -512k 2> /dev/null)" ] || set -- "$@" "${path#/}"
done
tar -chf - -- "$@"
