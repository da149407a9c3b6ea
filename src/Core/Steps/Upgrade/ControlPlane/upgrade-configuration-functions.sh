## How an upgrade changes the configurations in the cluster. $allows_cgroup_v1 is empty unless kubelet needs failCgroupV1: false.
## Sets: $allows_cgroup_v1
allows_cgroup_v1='@ALLOWS_CGROUP_V1@'
kube_system() { @KUBECTL@ -n kube-system "$@"; }
## "for_cluster" rewrites kubeadm's ClusterConfiguration. Joins and renewals read the validity, which kubeadm otherwise sets to a year when
## it writes the first configuration that has it. The flag lost its prefix in Kubernetes 1.19, and 1.25 no longer has the old name.
for_cluster() {
  awk -v repository=@REPOSITORY@ -v validity='@VALIDITY@' -v of_authority='@VALIDITY_OF_AUTHORITY@' '
    /^apiVersion:/ { has_validity = !/v1beta[123]$/ }
    /^imageRepository:/ { $0 = "imageRepository: " repository }
    /^kubernetesVersion: "?v1\.1[678]\./ { only_old_name = 1 }
    { line[++n] = $0 }
    END {
      for (i = 1; i <= n; i++) {
        if (!only_old_name) sub(/experimental-cluster-signing-duration/, "cluster-signing-duration", line[i])
        if (has_validity && line[i] ~ /^certificateValidityPeriod:/) { line[i] = "certificateValidityPeriod: " validity; found = 1 }
        if (has_validity && line[i] ~ /^caCertificateValidityPeriod:/) {
          line[i] = "caCertificateValidityPeriod: " of_authority
          found_authority = 1
        }
        print line[i]
      }
      if (has_validity && !found) print "certificateValidityPeriod: " validity
      if (has_validity && !found_authority) print "caCertificateValidityPeriod: " of_authority
    }'
}
## "for_kubelet" rewrites the configuration of all kubelets.
for_kubelet() {
  if [ "$allows_cgroup_v1" ]; then
    awk '/^failCgroupV1:/ { $0 = "failCgroupV1: false"; found = 1 } { print } END { if (!found) print "failCgroupV1: false" }'
  else
    cat
  fi
}
read_map() { kube_system get configmap "$1" -o "jsonpath={.data.$2}"; }
