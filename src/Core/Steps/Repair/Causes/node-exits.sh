## Prints "exits PROGRAM WORDS" for each program of Kubernetes that should run on this node and does not, with its last error.
. environment.sh
. container-functions.sh
. last-words-functions.sh
## Structured logs wrap the error: klog in err="…", etcd in JSON.
unwrapped() { sed -E 's/^"[^"]*" err="(.*)"$/\1/; s/^[{]"level".*"msg":"([^"]*)".*"error":"([^"]*)".*/\1: \2/'; }
exits() { printf 'exits %s %s\n' "$1" "$(grep . | tail -n 1 | unwrapped | tr -cd ' -~' | cut -c 1-400)"; }
crashes() { case $(systemctl is-active "$1") in activating | failed) ;; *) false ;; esac; }
since=$(($(date +%s) - 120))
if crashes @RUNTIME@; then
  journalctl -u @RUNTIME@ --no-pager -q -n 40 2> /dev/null | sed -n 's/.* @PROGRAM@\[[0-9]*\]: //p' | exits @RUNTIME@
elif crashes kubelet; then
  kubelet_words_since "$since" | cut -f 3 | exits kubelet
elif systemctl is-active -q kubelet && systemctl is-active -q @RUNTIME@; then
  programs='@STATIC_PODS@'
  for program in $programs; do
    ## A busy runtime can fail to list a container that runs. The kernel keeps 15 characters of a name.
    if pgrep -x "$(echo "$program" | cut -c 1-15)" > /dev/null || [ "$(running "$program")" ]; then continue; fi
    static_logs "$program" | xargs -r ls -t 2> /dev/null | head -n 1 | log_words | cut -f 3 | exits "$program"
  done
fi
