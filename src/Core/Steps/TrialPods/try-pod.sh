. pod-test-functions.sh
read -r seconds dns_pods
trap 'end_trial_pod; within 10 has_ended || :' EXIT
start_test_pod $((seconds + 30))

[ "$question" ] || { echo "a new pod has started"; exit; }
for address in "$(pod_nameserver)" $dns_pods; do
  within "$seconds" resolves "$address" || { echo "$address" >&2; exit 12; }
done
echo "a new pod has started, and resolves a name"
