## Sets: $work
@SANDBOX@
read -r token revision
work=@WORK@
umask 077
trap end_sandbox EXIT
. snapshot-functions.sh
set --
case $options in
  *--bump-revision*)
    own=$(sandbox "$tool" snapshot status /work/etcd.db 2> /dev/null | awk -F ', ' 'NF > 3 { print $2 }')
    bump=$((revision - ${own:?the snapshot has no revision}))
    [ "$bump" -gt 1000000 ] || bump=1000000000
    set -- --bump-revision "$bump" --mark-compacted ;;
  *) echo "This etcd cannot raise its revisions. Restart your own controllers and operators afterwards." ;;
esac
# The token gives etcd a new ID, so that it rejects the old members.
restore_snapshot --name @NODE@ --initial-advertise-peer-urls @PEER@ --initial-cluster @PEERS@ --initial-cluster-token "$token" "$@"
rm "$work/etcd.db"
chown -R --reference=/var/lib/etcd "$work/data/member"
sync
echo "$token" > "$work/prepared"
sync
