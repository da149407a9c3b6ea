systemctl disable -q --now containerd 2>/dev/null || :
pkill -KILL -f '[c]ontainerd-shim.* -namespace k8s[.]io' || :
