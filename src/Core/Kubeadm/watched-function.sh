## "watched COMMAND..." runs kubeadm, which would wait for minutes for a static pod or a kubelet that rejects its configuration. After the
## third such exit, the function stops kubeadm and returns 78. The function leaves the error in the file "rejected", and all last words in
## "starts".
. last-words-functions.sh
# kubelet deletes the logs of earlier starts within seconds, so they are collected.
look() {
  { cat starts; pod_words watching; [ $(($1 % 3)) != 0 ] || kubelet_words watching; } |
    awk -F '\t' '{ newest[$1, $2] = $0 } END { for (start in newest) print newest[start] }' > starts.new
  mv -f starts.new starts
  configuration_error 3 < starts > rejected
}
# kubeadm does not say why a program does not respond.
report() {
  awk -F '\t' '$3 != "" && ++starts[$1, $3] == 2 { print $1 " has exited more than once with: " $3 }' starts | grep . ||
    journalctl -u kubelet --since "@$(($(date +%s) - 20))" --no-pager -q -o cat 2>/dev/null |
    sed -n 's/^E[0-9]* [^]]*] /latest message of kubelet: /p' | tail -n 1
}
watch_starts() {
  set +e
  trap exit TERM
  round=0
  while kill -0 "$1" 2>/dev/null; do
    # In the background, so that a signal ends the pause.
    sleep 1 >/dev/null 2>&1 &
    wait "$!"
    round=$((round + 1))
    look "$round"
    if [ -s rejected ]; then kill "$1" 2>/dev/null; return; fi
    [ $((round % 50)) != 0 ] || report
  done
}
watched() {
  : > watching
  : > starts
  "$@" &
  kubeadm=$!
  watch_starts "$kubeadm" 9>&- &
  observer=$!
  result=0
  wait "$kubeadm" 2>/dev/null || result=$?
  kill "$observer" 2>/dev/null || :
  wait "$observer" 2>/dev/null || :
  # Old versions of kubeadm do not wait for every static pod. After a first error, the third follows within a minute, or never.
  round=0
  while [ ! -s rejected ] && look "$round" && [ "$round" -lt 60 ] && [ "$(configuration_error 1 < starts)" ]; do
    round=$((round + 1))
    sleep 1
  done
  [ -s rejected ] || return "$result"
  cat rejected >&2
  return 78
}
