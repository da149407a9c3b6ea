pod_network_paths delete
. put-static-pods-aside.sh
. remove-empty-folders.sh
