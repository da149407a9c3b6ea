. environment.sh
if [ "$(cat /var/lib/clusterpanel/kubeadm/upgraded 2>/dev/null)" != @VERSION@ ]; then
  echo "kubeadm has not upgraded it to @VERSION@"
  exit 0
fi
for component in kube-apiserver kube-controller-manager kube-scheduler; do
  grep -Eqs '^ *image: .*:@VERSION@"?$' "/etc/kubernetes/manifests/$component.yaml" || { echo "$component has another version"; exit 0; }
done
. old-add-ons-function.sh
# kubeadm upgrades the add-ons with the last master. If that one was removed instead, kubeadm must run again on another one.
if image=$(old_add_ons) &&
  servers=$(kube_system get pods -l component=kube-apiserver -o 'jsonpath={range .items[*]}{.spec.containers[0].image}{"\n"}{end}') &&
  ! echo "$servers" | grep -qv ':@VERSION@$'; then
  echo "kube-proxy still has $image"
  exit 0
fi
echo right
