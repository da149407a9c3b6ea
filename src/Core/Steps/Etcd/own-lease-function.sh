## "own_lease" also sets $renewed to the time of the last renewal, $age to the seconds since, and $duration to the Lease's seconds.
## Sets: $age $duration $renewed
# own_lease NAME: succeeds if a program on this host holds the Lease. Only then is its time of renewal that of this host's clock.
own_lease() {
  lease=$(@KUBECTL@ -n kube-system get lease "$1" \
    -o 'jsonpath={.spec.holderIdentity} {.spec.renewTime} {.spec.leaseDurationSeconds}' 2>/dev/null) || return 1
  # shellcheck disable=SC2086 # three words
  set -- $lease
  [ $# = 3 ] && [ "${1%_*}" = "$(uname -n)" ] && age=$(date -d "$2" +%s 2>/dev/null) || return 1
  renewed=$2 age=$(($(date +%s) - age)) duration=$3
}
