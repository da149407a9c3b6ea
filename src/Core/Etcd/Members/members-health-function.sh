## "members_health" prints what "etcdctl endpoint health" reports of the members in its argument, which is their list as JSON. etcdctl waits
## its whole time limit for a member that is off, so only members that accept connections get that much time.
## $endpoints and $limit are only for its own calls of "etcd".
## Sets: $endpoints $limit
accepts() {
  code=0
  connected=$(curl -gs -o /dev/null -w '%{time_connect}' --noproxy '*' --max-time 2 "http://${1#*://}") || code=$?
  case "$code $connected" in '28 '*[1-9]*) ;; '7 '* | '28 '*) return 1 ;; esac
}
members_health() (
  if quickly=$(limit=1s; etcd endpoint health --cluster -w json 2>/dev/null); then
    echo "$quickly"
    exit 0
  fi
  set -f
  endpoints=$(
    for url in $(printf '%s\n' "$1" | grep -o '"clientURLs":\[\("[^"]*",\{0,1\}\)*' | grep -o 'http[^"]*'); do
      { ! accepts "$url" || echo "$url"; } &
    done | tr '\n' ,
  )
  endpoints=${endpoints%,}
  [ -z "$endpoints" ] || etcd endpoint health -w json 2>/dev/null || :
)
