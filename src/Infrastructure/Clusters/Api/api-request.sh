umask 077
d=$(mktemp -d /run/clusterpanel.XXXXXX)
r=0
tar -C "$d" -xf - --no-same-owner || r=$?
if [ "$r" = 0 ]; then
  curl -sS --noproxy '*' --resolve @SERVER@:@ADDRESS@ --cacert "$d/ca.crt" --cert "$d/client.crt" --key "$d/client.key" \
    --connect-timeout 3 --max-time 5 -w '%{http_code}' -X @METHOD@ -H 'Accept-Encoding: gzip' -H @TYPE@ \
    --data-binary "@$d/body" @URL@ || r=$?
fi
rm -rf "$d"
exit "$r"
