u=@ADDRESS@
p=@ARCHIVE@.@PART@.part
# The package may be on the internet, so this uses the host's proxy.
for v in $(systemctl show-environment 2>/dev/null | grep -Ei '^(https?|all)_proxy='); do export "${v?}"; done
length() { if [ -f "$p" ]; then wc -c <"$p"; else echo 0; fi; }
[ -d /var/lib/clusterpanel/package ] || mkdir -m 700 /var/lib/clusterpanel/package
umask 077
# Stops before the panel's time limit, so that the panel can send the rest over SSH.
end=$(($(date +%s) + 6600))
while [ "$(length)" -lt @SIZE@ ]; do
  n=$(length) r=0 left=$((end - $(date +%s)))
  [ "$left" -gt 0 ] || { echo "the download of $u took longer than 110 minutes" >&2; exit 1; }
  if command -v curl >/dev/null; then
    timeout "$left" curl -fsSL --proto '=https,http' --max-redirs 5 --connect-timeout 20 --speed-limit 1000 --speed-time 60 \
      -C - -o "$p" "$u" || r=$?
  elif command -v wget >/dev/null; then
    timeout "$left" wget -q -c -T 60 -O "$p" "$u" || r=$?
  else
    echo "neither curl nor wget is installed" >&2
    exit 1
  fi
  [ "$r" = 0 ] && break
  # After an interruption, the download resumes as long as data arrives.
  [ "$(length)" -gt "$n" ] || { echo "curl or wget exited with $r for $u" >&2; exit 1; }
done
if [ "$(sha256sum <"$p")" != "@SHA256@  -" ]; then
  rm -f "$p"
  echo "$u is not the registered package: its SHA-256 differs" >&2
  exit 1
fi
mv -f "$p" @ARCHIVE@
