. kept-kubelet-functions.sh
forget_kubelet
