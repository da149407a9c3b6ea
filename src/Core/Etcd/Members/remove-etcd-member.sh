read -r member
. etcd-function.sh
. etcd-leads-function.sh
@SNAPSHOT@
# If the leader leaves, the leadership first moves to this master. Otherwise etcd would refuse writes until it has elected a new leader.
leader=$(etcd endpoint status --cluster 2>/dev/null | leads)
if [ "${leader%% *}" = "$member" ]; then
  own=$(etcd endpoint status | awk -F ', ' '{ print $2 }')
  (endpoints=${leader#* }; etcd move-leader "$own") || echo "the leadership did not move; etcd elects a new leader when this one stops" >&2
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    if [ "$(etcd endpoint status | leads)" ]; then break; fi
    sleep 0.5
  done
fi
etcd member remove "$member"
