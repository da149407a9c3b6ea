. environment.sh
. kubelet-error-functions.sh
# The upgrade writes this file just before it restarts kubelet.
flags=/var/lib/kubelet/kubeadm-flags.env
# Other errors can pass, for example while the container runtime starts.
if ! kubelet_words "$flags" | configuration_error 3 | grep . && [ "$(kubelet_log "$flags" | grep -ci 'process exited')" -ge 15 ]; then
  echo "[ERROR kubelet]: exits again and again: $(kubelet_error "$flags")"
fi
