code=$(
  curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --cacert @CA@ --connect-timeout 2 --max-time 5 \
    https://@VIP@:@PORT@/readyz
) || :
case $code in
  200 | 401 | 403) ;;
  *) echo "/readyz through the VIP returns $code"; exit 1 ;;
esac
