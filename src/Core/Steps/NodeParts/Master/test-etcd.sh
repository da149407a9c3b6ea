## An etcd without a quorum says so after seven seconds, and a restart would not help it.
## $patience is only for a call of "status_of".
## Sets: $patience
[ "$(patience=10 status_of http://127.0.0.1:2381/health)" != silent ] || echo silent
