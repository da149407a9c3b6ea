systemctl stop --no-block @UNIT@.service 2>/dev/null || :
i=0
while :; do
  case "$(systemctl is-active @UNIT@.service 2>/dev/null)" in
    active|activating|deactivating|reloading) ;;
    *) break ;;
  esac
  i=$((i + 1))
  if [ "$i" -eq 50 ]; then systemctl kill -s KILL @UNIT@.service 2>/dev/null || :; fi
  if [ "$i" -ge 100 ]; then echo "@UNIT@ does not stop" >&2; exit 1; fi
  sleep 0.2
done
rm -f @DIRECTORY@/input
