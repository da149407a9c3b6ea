systemctl is-active -q @UNIT@ || exit 0
## The load balancer writes the files of its probes in every round.
probed=$(stat -c %Y /run/clusterpanel-apilb/probe-* | sort -n | tail -n 1)
if [ "$probed" ] && [ $(($(date +%s) - probed)) -gt 15 ]; then
  echo stalled
else
  case $(status_of https://@ENDPOINT@/version -k) in silent | closed) echo unanswered @ENDPOINT@ ;; esac
fi
