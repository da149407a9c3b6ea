## "replace_pod COMPONENT MANIFEST [CHECK]" gives a static pod another manifest. If the pod does not come up, it rolls back and fails.
## "go_back" rolls back a change that is unfinished, and "forget_previous" finishes one. All write to the working directory.
## $manifests is the folder of the static pods, and the folder $previous has the copies from before the change.
## Sets: $manifests $previous
. etcd-function.sh
. etcd-works-function.sh
. stop-container-function.sh
. last-words-functions.sh
. hurry-etcd-function.sh
. forget-previous-function.sh
. replace-file-function.sh
. responds-function.sh
manifests=/etc/kubernetes/manifests
previous=/var/lib/clusterpanel/settings/previous
files_in() { [ ! -d "$1" ] || (cd "$1" && find . -type f | cut -c 2-); }
api_is_ready() (
. api-ready.sh
)
is_healthy() { if [ "$1" = kube-apiserver ]; then api_is_ready > /dev/null; else responds "$1"; fi; }
# kubelet deletes the logs of earlier starts within seconds, so they are collected.
last_words_of() {
  { cat starts; pod_words watching | grep -vFf earlier-logs; } |
    awk -F '\t' -v program="$1" '$1 == program { newest[$2] = $0 } END { for (start in newest) print newest[start] }' | sort > starts.new
  mv -f starts.new starts
  cat starts
}
. remove-ended-function.sh
# Restarts a static pod, and fails with $reason if it does not come up.
switch() {
  old=$(running "$1" | head -n 1) began=$(date +%s) patience=45 healthy=0 silent=0 reason="the manifest of $1 cannot be written"
  static_logs "$1" > earlier-logs
  : > watching
  : > starts
  same_pod=
  if cmp -s "$2" "$manifests/$1.yaml"; then patience=0 same_pod=yes; else replace_file "$2" "$manifests/$1.yaml" || return; fi
  while waited=$(($(date +%s) - began)) && [ "$waited" -lt 240 ]; do
    now=$(running "$1" | head -n 1)
    if [ "$now" ] && [ "$now" = "$old" ]; then
      # kubelet restarts no pod for another file, or for a manifest that means the same.
      if [ "$waited" -ge "$patience" ]; then patience=$((waited + 45)); stop_container 30 "$old" 2> /dev/null 9>&- & fi
      # The old API server waits for its watches until it is killed. Other requests get three seconds.
      listens @PORT@ || { silent=$((silent + 1)); [ "$silent" -le 3 ] || close 'sport = :@PORT@' > /dev/null 2>&1; }
    elif [ "$now" ] && "${3:-is_healthy}" "$1"; then
      # A program can respond before it has read all its settings.
      healthy=$((healthy + 1))
      [ "$healthy" -lt 5 ] || return 0
    else
      healthy=0
      [ "$now" ] || [ -z "$same_pod" ] || remove_ended "$1"
      same_pod=
      reason=$(last_words_of "$1" | configuration_error 2)
      [ -z "$reason" ] || return 1
      [ "$(wc -l < starts)" -lt 5 ] || break
    fi
    [ "$1" != etcd ] || listens 2379 || hurry_etcd > /dev/null 2>&1
    sleep 1
  done
  # If the program never started, only kubelet knows why.
  words=$({
    journalctl -u kubelet --since "@$began" --no-pager -q -o cat | grep -F "$1" | grep -v -e 'dial tcp' -e 'irror pod' |
      sed -n 's/^E[0-9]* [^]]*] //p'
    cut -f 2 starts | xargs -r cat | sed -n 's/^.*E[0-9]\{4\} [^]]*] //p'
    cut -f 3 starts
  } 2> /dev/null | grep . | tail -n 1)
  reason="[ERROR $1]: not healthy after $waited s: $words"
  return 1
}
# "has_changed FILE NAME": it is neither what the change found nor what it wrote. After an interruption, that can be months ago.
has_changed() {
  [ -e "$1" ] && [ -e "$previous/written/$2" ] && ! cmp -s "$1" "$previous/written/$2" && ! cmp -s "$1" "$previous/$2" &&
    echo "$1 stays, because it has changed since"
}
# shellcheck disable=SC2034
go_back() {
  outcome="this master has its previous settings again"
  files_in "$previous/files" | while read -r file; do
    has_changed "$file" "files$file" || replace_file "$previous/files$file" "$file" || exit
  done
  for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    if [ ! -e "$previous/$pod.yaml" ] || has_changed "$manifests/$pod.yaml" "$pod.yaml"; then continue; fi
    echo "$pod rolls back to its previous settings"
    # A kubelet that has started without its API server deletes no pod, so the previous one would wait for the broken one forever.
    if ! switch "$pod" "$previous/$pod.yaml"; then
      systemctl restart kubelet
      echo "it is not back yet: $reason" >&2
      outcome="also with its previous settings, $pod is not back yet"
    fi
  done
  forget_previous
}
hand_over() {
. hand-over-etcd.sh
}
replace_pod() {
  [ "$1" != etcd ] || hand_over
  mkdir -p "$previous"
  chmod 700 "$previous"
  # After an interruption, the manifest is already the new one.
  if [ -e "$manifests/$1.yaml" ] && ! { [ -e "$previous/$1.yaml" ] && cmp -s "$manifests/$1.yaml" "$previous/written/$1.yaml"; }; then
    replace_file "$manifests/$1.yaml" "$previous/$1.yaml" || exit 1
  fi
  replace_file "$2" "$previous/written/$1.yaml" || exit 1
  sync
  echo "restarting $1"
  if switch "$@"; then return; fi
  error=$reason
  go_back
  echo "$error ($outcome)" >&2
  return 1
}
