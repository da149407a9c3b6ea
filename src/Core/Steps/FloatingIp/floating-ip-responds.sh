. environment.sh
. floating-ip-functions.sh
floating_ip=$(shared_address floating-ip)
code=$(
  curl -s -o /dev/null -w '%{http_code}' --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt --connect-timeout 1 --max-time 5 \
    "https://$floating_ip:@PORT@/readyz"
) || :
case $code in
  200 | 401 | 403) ;;
  *) echo "/readyz at $floating_ip returns $code: $(journalctl -u clusterpanel-floating-ip -n 1 -o cat --no-pager)"; exit 1 ;;
esac
