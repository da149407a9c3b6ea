## "kubelet_log FILE" prints what kubelet and its unit have logged since FILE was written, and "kubelet_error FILE" the likeliest cause.
. last-words-functions.sh
kubelet_log() { journalctl -u kubelet --since "@$(stat -c %Y "$1")" --no-pager -q -o cat 2> /dev/null; }
kubelet_error() {
  {
    kubelet_log "$1" | grep -i -e 'process exited' -e 'failed at step' || :
    kubelet_log "$1" | sed -n 's/^E[0-9]* [^]]*] //p'
    kubelet_words "$1" | cut -f 3
    kubelet_log "$1" | sed -n 's/^[EF][0-9]* [^]]*] \("*Failed to start\)/\1/p'
  } | grep . | tail -n 1
}
