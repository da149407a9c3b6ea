## "static_pods NAME" prints the names that this node's static pod NAME can have. "static_logs NAME" prints the files of its log.
## Users give the same names to their own containers, also in kube-system, so only the pod's whole name tells them apart.
## kubelet reads the hostname once. If that has changed since, its certificate has the node's name, which a 0 follows in DER.
# shellcheck disable=SC2317,SC2329
static_pods() {
  {
    uname -n
    sed -n 's/.*--hostname-override=\([^ "]*\).*/\1/p' /var/lib/kubelet/kubeadm-flags.env || :
    sed -n '/BEGIN CERT/,/END CERT/{/-/!p}' /var/lib/kubelet/pki/kubelet-client-current.pem | base64 -d |
      LC_ALL=C sed -n 's/.*system:node:\([-.a-z0-9]*\)0.*/\1/p'
  } 2>/dev/null | awk -v name="$1" 'NF && !seen[tolower($0)]++ { print name "-" tolower($0) }'
}
# shellcheck disable=SC2317,SC2329
static_logs() { static_pods "$1" | while read -r pod; do printf '%s\n' /var/log/pods/kube-system_"$pod"_*/"$1"/*.log; done; }
