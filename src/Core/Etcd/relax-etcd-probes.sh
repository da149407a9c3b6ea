. edit-etcd-functions.sh
# The quorum can be lost until other members have these probes too.
has_started() { listens 2380; }
edit_etcd '/^ *path: \/health/ { sub(/\/health.*/, "/metrics") } { print }' has_started
