## $against_forwarding is a regular expression for the lines of /etc/sysctl.conf that turn forwarding or the filtering of bridges off.
## Sets: $against_forwarding
# tuned and "sysctl --system" apply /etc/sysctl.conf after all other files, and Kylin switches forwarding off there.
against_forwarding='^[[:blank:]-]*net.(ipv4.(ip_forward|conf.all.forwarding)|bridge.bridge-nf-call-ip6?tables)[[:blank:]]*=[[:blank:]]*0'
# An immutable file is meant to stay as it is.
has_lines_against_forwarding() { [ -w /etc/sysctl.conf ] && grep -qE "$against_forwarding" /etc/sysctl.conf; }
