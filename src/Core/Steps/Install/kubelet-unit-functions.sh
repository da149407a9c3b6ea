## "unit", "drop_in" and "network" print kubelet's unit, kubeadm's drop-in and the script for the node's network.
unit() {
  cat <<'UNIT'
[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target @RUNTIME@.service
After=network-online.target @RUNTIME@.service

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=3

[Install]
WantedBy=multi-user.target
UNIT
}
# If a flag appears twice, kubelet uses the last one.
drop_in() {
  # kubelet starts after Docker, so that the script for the node's network finds Docker's rules.
  printf '[Unit]\nAfter=docker.service\n\n'
  echo '[Service]'
  echo 'Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf' \
    '--kubeconfig=/etc/kubernetes/kubelet.conf"'
  @CREDENTIALS@
  # An empty value replaces that of DefaultEnvironment: kubelet must not use a proxy to reach the API server.
  cat <<'UNIT'
Environment="http_proxy=" "https_proxy=" "HTTP_PROXY=" "HTTPS_PROXY="
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
EnvironmentFile=-/etc/sysconfig/kubelet
ExecStartPre=-/bin/sh /usr/local/lib/clusterpanel/node-network
ExecStart=
UNIT
  echo "ExecStart=/usr/bin/kubelet \$KUBELET_KUBECONFIG_ARGS --config=/var/lib/kubelet/config.yaml" \
    "\$KUBELET_KUBEADM_ARGS \$KUBELET_EXTRA_ARGS@FLAGS@"
}
network() {
  cat <<'SCRIPT'
@NETWORK@
SCRIPT
}
