## Removes the remaining files of a node for which the host has no record of a panel.
pod_network_paths delete
. put-static-pods-aside.sh
. remove-empty-folders.sh
