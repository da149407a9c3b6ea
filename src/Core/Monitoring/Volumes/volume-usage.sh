## Prints "NUMBER KIB" for each volume that it measures in time. The caller's limit is 25 seconds, including the login.
. environment.sh
deadline=$(($(date +%s) + 12))
used_on_disk() { timeout 5 df -Pk "$1" | awk 'NR == 2 { print $3 }'; }
## "measure NUMBER NAME PATH". A driver's volume has no path, and is found while a pod has it mounted.
measure() {
  [ "$(date +%s)" -lt "$deadline" ] || return 0
  if [ -z "$3" ]; then
    for mount in /var/lib/kubelet/pods/*/volumes/*/"$2"/mount; do [ ! -d "$mount" ] || break; done
    [ -d "$mount" ] || return 0
    echo "$1 $(used_on_disk "$mount")"
  elif timeout 2 mountpoint -q "$3"; then
    echo "$1 $(used_on_disk "$3")"
  elif [ -d "$3" ]; then
    echo "$1 $(nice timeout 5 du -skx "$3/" | cut -f 1)"
  fi
}
{
@VOLUMES@
} 2> /dev/null
