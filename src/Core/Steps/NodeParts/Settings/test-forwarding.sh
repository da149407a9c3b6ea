## Pod networks of today add their own rules.
rules=$(timeout 5 iptables -w -S FORWARD)
case $rules in *clusterpanel* | *[Ff][Ll][Aa][Nn]* | *cali* | *@PODS@*) ;; "-P FORWARD DROP"*) echo dropped ;; esac
