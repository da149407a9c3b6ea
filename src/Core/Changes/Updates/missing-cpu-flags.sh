. environment.sh
## Only processors of the x86 family have this line.
present=$(grep -m 1 ^flags /proc/cpuinfo) || exit 0
needed='@FLAGS@'
for flag in $needed; do
  case "$present " in *" $flag "*) ;; *) echo "$flag" ;; esac
done
