. etcd-function.sh
etcd alarm disarm
# The API servers make the endpoints of the Service kubernetes from these keys.
etcd del --prefix /registry/masterleases/ > /dev/null
# Upgrades ask for this key, because the database can still contain the former members.
etcd put /clusterpanel/restored yes > /dev/null
