. upload-names.sh
rm -f "$p.pid"
if [ "$(sha256sum <"$p")" != "$s  -" ]; then rm -f "$p"; echo different; exit 0; fi
chmod 600 "$p"
mv -f "$p" "$t"
echo "done"
