d=@DIRECTORY@
if [ -e "$d/boot" ]; then
  cat >/dev/null
  exit 0
fi
rm -rf "$d"
mkdir -p "$d"
chmod 700 /var/lib/clusterpanel/run "$d"
umask 077
cat > "$d/input"
cat > "$d/script" <<'CLUSTERPANEL_SCRIPT'
@SCRIPT@
CLUSTERPANEL_SCRIPT
cat > "$d/main" <<'CLUSTERPANEL_MAIN'
cd @DIRECTORY@ || exit 1
# Without a buffer, so that the panel receives every line at once.
keep() {
  stdbuf -o0 head -c @HEAD_BYTES@ > "$1"
  { tee /dev/fd/4 | wc -l > "$1.rest"; } 4>&1 | tail -c @END_BYTES@ > "$1.end"
}
{
  {
    /bin/sh script < input 2>&3 3>&-
    echo "$?" > status
  } | keep out 3>&-
} 3>&1 | keep err
rm -f input
mv status code
CLUSTERPANEL_MAIN
: > "$d/out"
: > "$d/err"
cat /proc/sys/kernel/random/boot_id > "$d/boot"
systemd-run --quiet --unit=@UNIT@ /bin/sh "$d/main" 9>&-
