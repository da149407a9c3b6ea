d=@DIRECTORY@
[ -e "$d/boot" ] || { echo "absent 0 0 -"; exit 0; }
read -r begun _ < /proc/uptime
read -r boot < "$d/boot" || :
read -r current < /proc/sys/kernel/random/boot_id
round=0 checked=
while :; do
  read -r now _ < /proc/uptime
  age=$((${now%.*} - ${begun%.*}))
  state=running code=-
  if [ -s "$d/code" ]; then state=ended; read -r code < "$d/code"
  elif [ "$boot" != "$current" ]; then state=rebooted
  elif [ -z "$checked" ] && [ "$age" -ge 2 ]; then
    # Once, and not while the command prints, because systemctl costs more than the other programs of this loop.
    checked=yes
    case "$(systemctl is-active @UNIT@.service 2>/dev/null)" in
      active|activating|deactivating|reloading) ;;
      *) if [ -s "$d/code" ]; then state=ended; read -r code < "$d/code"; else state=lost; fi ;;
    esac
  fi
  # Every other time, because this starts a program. The end of the command is found without one.
  if [ "$state" != running ] || [ $((round % 2)) = 0 ]; then
    sizes=$(stat -c %s "$d/out" "$d/err")
    o=$((${sizes%%[!0-9]*} - @OUTPUT@))
    e=$((${sizes##*[!0-9]} - @ERROR@))
    # After a power failure, the files can be shorter than what the panel has already read.
    [ "$o" -ge 0 ] || o=0
    [ "$e" -ge 0 ] || e=0
  fi
  if [ "$state" != running ] || [ "$o" -gt 0 ] || [ "$e" -gt 0 ] || [ "$age" -ge 10 ]; then break; fi
  round=$((round + 1))
  sleep 0.2
done
if [ "$o" -gt @CHUNK_BYTES@ ]; then o=@CHUNK_BYTES@; [ "$state" = running ] || state="more"; fi
if [ "$e" -gt @CHUNK_BYTES@ ]; then e=@CHUNK_BYTES@; [ "$state" = running ] || state="more"; fi
echo "$state $o $e $code"
if [ "$o" -gt 0 ]; then tail -c +@NEXT_OUTPUT@ "$d/out" 2>/dev/null | head -c "$o"; fi
if [ "$e" -gt 0 ]; then tail -c +@NEXT_ERROR@ "$d/err" 2>/dev/null | head -c "$e"; fi
