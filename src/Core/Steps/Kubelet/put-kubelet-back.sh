. start-kubelet-functions.sh
kubelet_goes_back
