. start-kubelet-functions.sh
node_goes_back
