## "node_files" prints the files of kubeadm and kubelet that make a host a node.
. kubeadm-files-functions.sh
node_files() {
  kubeadm_manifests
  for name in config.yaml instance-config.yaml kubeadm-flags.env cpu_manager_state memory_manager_state pki/kubelet.crt pki/kubelet.key; do
    existing "/var/lib/kubelet/$name"
  done
  for name in client server; do
    existing "/var/lib/kubelet/pki/kubelet-$name-current.pem" "/var/lib/kubelet/pki/kubelet-$name-"2???-??-??-??-??-??.pem
  done
  kubeadm_certificates
  ## Last, because they show that an interrupted removal is incomplete.
  for name in controller-manager scheduler super-admin admin bootstrap-kubelet kubelet; do existing "/etc/kubernetes/$name.conf"; done
}
