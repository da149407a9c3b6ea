. trial-pod-functions.sh
read -r addresses
trap end_trial_pod EXIT
start_trial_pod 60 false || { echo "$reason" >&2; exit @NOT_STARTED@; }
# shellcheck disable=SC2016 # bash expands it, because sh cannot connect
reaches() { nsenter -t "$trial_process" -n timeout 3 bash -c 'exec 3<> "/dev/tcp/$0/53"' "$1" 2> /dev/null; }
for address in $addresses; do
  within 30 reaches "$address" || { echo "a new pod does not reach the cluster's DNS at $address" >&2; exit 1; }
done
echo "a new pod has started, and reaches $addresses"
