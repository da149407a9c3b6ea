. environment.sh
grep -qs containerd.sock /etc/crictl.yaml || { echo "crictl does not use containerd"; exit 0; }
timeout 20 crictl ps -q > /dev/null 2>&1 || { echo "containerd does not respond to crictl"; exit 0; }
@STATE@
