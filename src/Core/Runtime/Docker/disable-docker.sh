systemctl disable -q --now docker 2>/dev/null || :
pkill -KILL -f '[c]ontainerd-shim.* -namespace moby' || :
