set -e
. authority-copies-functions.sh
# Backups know the nodes of an adopted cluster by the time of ca.crt, so it stays.
put() { touch -r "$1" "$1.clusterpanel"; sync "$1.clusterpanel"; mv -f "$1.clusterpanel" "$1"; echo "Updated $1."; }
other='[^A-Za-z0-9+/=]'
while read -r old new; do
  kubeconfigs | while read -r file; do
    grep -qF "$old" "$file" || continue
    cp -p "$file" "$file.clusterpanel"
    sed "s|^\( *certificate-authority-data:$other*\)$old\($other.*\)\{0,1\}\$|\1$new\2|" "$file" > "$file.clusterpanel"
    put "$file"
  done
  ca_files | while read -r file; do
    [ "$(encoded "$file")" = "$old" ] || continue
    cp -p "$file" "$file.clusterpanel"
    echo "$new" | base64 -d > "$file.clusterpanel"
    put "$file"
  done
done
