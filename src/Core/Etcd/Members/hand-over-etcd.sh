## Moves etcd's leadership to another member, if this master's member has it.
. etcd-function.sh
. etcd-leads-function.sh
own=$(etcd endpoint status 2>/dev/null | leads | cut -d ' ' -f 1) || own=
if [ "$own" ]; then
  other=$(etcd member list | awk -F ', ' -v own="$own" '$1 != own && $2 == "started" { print $1; exit }')
  [ -z "$other" ] || etcd move-leader "$other" || echo "the leadership did not move; etcd elects a new leader when this one stops" >&2
fi
