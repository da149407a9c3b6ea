## Prints "exits PROGRAM WORDS" for each program of Kubernetes that should run on this node and does not, with its last error.
. environment.sh
. container-functions.sh
. last-words-functions.sh
## Structured logs wrap the error: klog in err="…", etcd in JSON.
unwrapped() { sed -E 's/^"[^"]*" err="(.*)"$/\1/; s/^[{]"level".*"msg":"([^"]*)".*"error":"([^"]*)".*/\1: \2/'; }
exits() { printf 'exits %s %s\n' "$1" "$(grep . | tail -n 1 | unwrapped | tr -cd ' -~' | cut -c 1-400)"; }
crashes() { case $(systemctl is-active "$1") in activating | failed) ;; *) false ;; esac; }
## The newest start may have logged nothing yet. A program can also crash after weeks, and Go then prints the stack of each goroutine.
static_words() {
  static_logs "$1" | xargs -r ls -Ltr 2> /dev/null | tail -n 2 | while read -r log; do
    tail -n 10000 "$log" | awk "$last_words"'{ see("", logged($0)) }'
  done | cut -f 2
}
## etcd opens this port once it has read its data, also without a quorum.
etcd_is_closed() {
  grep -qsE 'listen-metrics-urls=http://(127.0.0.1|0.0.0.0):2381' /etc/kubernetes/manifests/etcd.yaml || return 1
  curl -s -o /dev/null --noproxy '*' --max-time 1 http://127.0.0.1:2381/
  [ $? = 7 ]
}
since=$(($(date +%s) - 120))
if crashes @RUNTIME@; then
  journalctl -u @RUNTIME@ --no-pager -q -n 40 2> /dev/null | sed -n 's/.* @PROGRAM@\[[0-9]*\]: //p' | exits @RUNTIME@
elif crashes kubelet; then
  kubelet_words_since "$since" | cut -f 3 | exits kubelet
elif systemctl is-active -q kubelet && systemctl is-active -q @RUNTIME@; then
  programs='@STATIC_PODS@'
  for program in $programs; do
    ## A busy runtime can fail to list a container that runs. The kernel keeps 15 characters of a name.
    if ! pgrep -x "$(echo "$program" | cut -c 1-15)" > /dev/null && [ -z "$(running "$program")" ]; then
      static_words "$program" | exits "$program"
    elif [ "$program" = etcd ] && etcd_is_closed && words=$(static_words etcd | grep .); then
      ## The process is one between two crashes, or that of another pod.
      printf '%s\n' "$words" | exits etcd
    fi
  done
fi
