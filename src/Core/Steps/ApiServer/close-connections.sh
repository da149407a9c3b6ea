changed=$(
@CHANGE_PODS@
)
# Programs can use the old address for five seconds after their hosts file has changed, and connect again within two.
age=$(($(date +%s) - $(stat -L -c %Y /etc/hosts)))
if [ "$changed" ] || [ "$age" -lt 0 ]; then age=0; fi
[ "$age" -ge 6 ] || sleep $((6 - age))
ss -K -tn state established '( @OTHERS@ )' > /dev/null 2>&1 || :
sleep 2
