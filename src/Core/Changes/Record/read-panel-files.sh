. section-function.sh
for file in @FOLDER@/*-secrets.yaml @FOLDER@/audit-policy-*.yaml; do
  # shellcheck disable=SC2094 # the first is only the section's name
  [ ! -f "$file" ] || section "$file" < "$file"
done
map=$(timeout 10 @KUBECTL@ -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}') || exit 0
echo "$map" | section kubeadm-config
