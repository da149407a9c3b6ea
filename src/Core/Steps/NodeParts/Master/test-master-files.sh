. api-server-start-function.sh
written=/var/lib/clusterpanel/settings/written
keys=@KEYS@
## Owners edit their own files, and the API server does not read the panel's second file of keys.
is_watched() { case $1 in "$keys") ;; *-secrets.yaml) false ;; @FOLDER@/*) ;; *) false ;; esac; }
is_edited() { grep -qsF " $1" $written && ! grep -qxF "$(sha256sum < "$1" | cut -c 1-64) $1" $written; }
cannot_decrypt() {
  timeout 6 @KUBECTL@ get --raw '/api/v1/secrets?limit=100' 2>&1 > /dev/null |
    grep -qiE 'transform|decrypt|message authentication|padding'
}
set -- @PATHS@
for path; do
  if [ ! -e "$path" ]; then
    echo "missing $path"
  elif is_watched "$path" && is_edited "$path"; then
    ## An edit with which the API server works is no failure: owners rotate keys.
    if ! is_in_use "$path"; then
      echo "changed $path"
    elif [ "$path" = "$keys" ] && cannot_decrypt; then
      echo "keys $path"
    fi
  fi
done
