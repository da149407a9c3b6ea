. environment.sh
. proxy-functions.sh
if [ "$(variables)" = "$(cat "$file.env" 2> /dev/null)" ] && [ "$(drop_in)" = "$(cat "$file.conf" 2> /dev/null)" ] && [ ! -e "$pending" ]
then
  echo right
elif [ "$runtime" = docker ] && systemctl is-active -q docker && [ "$(docker ps -q)" ] &&
  [ "$(docker info -f '{{.LiveRestoreEnabled}}')" != true ]; then
  echo stops containers
else
  echo differs
fi
