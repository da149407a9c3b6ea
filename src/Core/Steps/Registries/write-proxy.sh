. keep-function.sh
. proxy-functions.sh
keep "$file.conf" "$file.env"
: > "$pending"
if [ "$url" ]; then
  mkdir -p "${file%/*}"
  (umask 077 && variables > "$file.env")
  drop_in > "$file.conf"
else
  rm -f "$file.conf" "$file.env"
fi
systemctl daemon-reload
. restart-runtime-function.sh
if systemctl is-active -q @RUNTIME@; then restart_runtime @RUNTIME@; fi
rm -f "$pending"
