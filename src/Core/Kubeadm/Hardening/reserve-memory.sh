next_patch kubeletconfiguration merge "kubeReserved: {memory: $(awk '@RESERVED@
    $1 == "MemTotal:" { print reserved($2) }' /proc/meminfo)Mi}"
