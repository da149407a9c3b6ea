#!/bin/sh
# Starts apilb-program, and sets the kernel's rules for the API server's VIP when it sees a reason. Part of ClusterPanel; do not edit.
# Usage: apilb-rules start                       becomes apilb-program, or the script apilb if that has failed three times in a row
#        apilb-rules set READY LEAVING FAILED    three lists of masters: new connections go to the first, those to the last are closed
#        apilb-rules connections MASTER          prints how many are open to a master
#        apilb-rules clear MODE                  removes the rules of nftables or ipvs
. environment.sh
. /etc/clusterpanel/apilb.conf

. apilb-kernel.sh

case ${1:-} in
  start)
    # The program deletes this file as soon as it has worked for ten seconds.
    starts=/run/clusterpanel-apilb/starts
    echo >> "$starts"
    [ "$(wc -l < "$starts")" -gt 3 ] || exec /usr/local/lib/clusterpanel/apilb-program
    echo "apilb-program has failed three times in a row; the script apilb does its work until this unit is restarted"
    rm -f "$starts"
    exec /bin/sh /usr/local/lib/clusterpanel/apilb 2>/dev/null ;;
  set) serve "$2" "$3" "$4" ;;
  connections) "${MODE}_ports" "$2" | wc -l ;;
  clear) "$2_clean" ;;
esac
