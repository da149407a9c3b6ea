settings='@SYSCTLS@'
for setting in $settings; do
  [ "$(cat "/proc/sys/$(echo "$setting" | tr . /)")" != 1 ] || continue
  echo "$setting $(grep -lsE "^ *-?$setting *= *0" /etc/sysctl.conf /etc/sysctl.d/*.conf /run/sysctl.d/*.conf | head -n 1)"
done
