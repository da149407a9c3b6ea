# A node that somebody else has cordoned stays so after the upgrade.
## Outside of the condition, a failure of kubectl ends the script. Otherwise, it would look like a schedulable node.
unschedulable=$(@KUBECTL@ get node @NODE@ -o 'jsonpath={.spec.unschedulable}')
if [ "$unschedulable" != true ]; then
  @KUBECTL@ annotate --overwrite node @NODE@ @MARK@=true
  @KUBECTL@ cordon @NODE@
fi
# After kubeadm init, all pods of the cluster's DNS are on one master, and no budget protects them. They leave one after the other.
# Each waits until all others serve, but not until the one before it has ended, which can take kubelet half a minute to confirm.
dns() { @KUBECTL@ -n kube-system get pods -l k8s-app=kube-dns "$@"; }
. dns-pods-function.sh
# Only the leading controller manager removes a deleted pod from the Service. After its restart, the election takes 15 seconds.
has_leader() {
  renewed=$(@KUBECTL@ -n kube-system get lease kube-controller-manager --ignore-not-found -o 'jsonpath={.spec.renewTime}') || return 1
  [ -z "$renewed" ] || [ $(($(date +%s) - $(date -d "$renewed" +%s || date +%s))) -le 6 ]
}
for pod in $(dns --field-selector spec.nodeName=@NODE@ -o name); do
  wanted=$(@KUBECTL@ -n kube-system get deployment coredns --ignore-not-found -o 'jsonpath={.spec.replicas}')
  end=$(($(date +%s) + 60))
  until list=$(dns_pods) && [ "$(echo "$list" | grep -c '|True|')" -ge "${wanted:-0}" ] && has_leader || [ "$(date +%s)" -ge "$end" ]; do
    sleep 1
  done
  # The last one that serves is left to the drain.
  if [ -z "$list" ] || serves_alone "$list" "${pod#*/}"; then continue; fi
  @KUBECTL@ -n kube-system delete "$pod" --wait=false --ignore-not-found
done
# Until the replacements have a node, they could get this one as soon as it is uncordoned.
placed() { dns -o 'jsonpath={range .items[*]}{.metadata.deletionTimestamp}on {.spec.nodeName}{"\n"}{end}' | grep -c '^on .' || :; }
end=$(($(date +%s) + 20))
while [ "${wanted:-}" ] && [ "$(placed)" -lt "$wanted" ] && [ "$(date +%s)" -lt "$end" ]; do sleep 1; done
