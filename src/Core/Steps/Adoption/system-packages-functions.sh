## "deb_packages" and "rpm_packages" print the packages that own Kubernetes' programs, and "dnf_file" the main configuration of dnf or yum.
deb_packages() { dpkg -S /usr/bin/kubeadm /usr/bin/kubectl /usr/bin/kubelet 2> /dev/null | grep -v '^diversion' | cut -d : -f 1 | sort -u; }
rpm_packages() {
  for program in kubeadm kubectl kubelet; do
    if name=$(rpm -qf --qf '%{NAME}' "/usr/bin/$program" 2> /dev/null); then echo "$name"; fi
  done | sort -u
}
dnf_file() { if [ -e /etc/dnf/dnf.conf ]; then readlink -f /etc/dnf/dnf.conf; else readlink -f /etc/yum.conf; fi; }
