. static-pod-functions.sh
cd /var/lib/clusterpanel/settings || exit
go_back
