. hardened-files-functions.sh
. keep-function.sh
for file in $(open_files); do
  case $file in /etc/systemd/*) will_edit "$file" ;; esac
  chmod go= "$file"
done
# kubelet would write the same file, but then cleaning would not know whose it is.
if lacks_delay; then
  keep $delay_file
  mkdir -p ${delay_file%/*}
  printf '# Kubelet logind override\n[Login]\nInhibitDelayMaxSec=%s\n' "$delay" > $delay_file
fi
systemctl daemon-reload
