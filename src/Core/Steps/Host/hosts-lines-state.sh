. resolved-function.sh
lines=$(@READ@ | tr '\n' ';')
if [ "$lines" != "@LINES@;" ]; then
  echo "the lines are: $lines"
elif ! systemctl is-active -q @PATH_UNIT@ ||
  ! systemctl is-enabled -q @PATH_UNIT@ || ! systemctl is-enabled -q @UNIT@; then
  echo "the unit that restores the lines does not run or is not enabled"
elif command -v getent >/dev/null 2>&1 &&
  [ "$(resolved @NAME@)" != @ADDRESS@ ]; then
  echo "@NAME@ resolves to $(resolved @NAME@): see hosts in /etc/nsswitch.conf"
else
  echo right
fi
