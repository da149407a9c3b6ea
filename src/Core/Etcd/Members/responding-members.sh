# A member that responds ends the handshake, because curl has no certificate for it. curl exits with 7 or 28 if nothing responds there.
for address in @ADDRESSES@; do
  code=0
  curl -sk -o /dev/null --noproxy '*' --connect-timeout 3 --max-time 5 "https://$address:2380" || code=$?
  case $code in 7 | 28) ;; *) echo "$address" ;; esac
done
