. hand-over-etcd.sh
(limit=@MINUTES@m; etcd defrag)
