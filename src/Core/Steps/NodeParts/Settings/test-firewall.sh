. firewalls-function.sh
## Reads their files, because both programs are slow. An owner's rule for the pods' network counts, and so does accepting everything.
for firewall in $(firewalls | grep -x 'firewalld\|ufw'); do
  case $firewall in
    ufw) grep -rqsE '@PODS@|^DEFAULT_INPUT_POLICY="ACCEPT' /etc/ufw /etc/default/ufw ;;
    *) grep -qsE '@PODS@|^DefaultZone=trusted' /etc/firewalld/zones/*.xml /etc/firewalld/firewalld.conf ;;
  esac || echo "closed $firewall"
done
