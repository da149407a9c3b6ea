## "failing ADDRESS PATTERN" prints the ports whose status matches. No route has this name, so the gateway itself answers.
## $patience is only for a call of "status_of".
## Sets: $patience
failing() {
  for endpoint in "http://$1:80" "https://$1:443"; do
    status_of "$endpoint" -k -H 'Host: clusterpanel.invalid' | grep -qE "$2" && echo "${endpoint##*:}" &
  done | sort -n | xargs
}
{
  failing @ADDRESS@ 'silent|closed' | sed -n 's/^./address @ADDRESS@ &/p' &
  ## A node with a taint runs no gateway, and refuses all of its ports.
  case $(patience=2 status_of http://@OWN@:@PING@/ping) in closed) wrong=silent ;; *) wrong='silent|closed' ;; esac
  failing @OWN@ "$wrong" | sed -n 's/^./node &/p'
} | sort
