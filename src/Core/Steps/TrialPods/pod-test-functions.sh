## For the tests that start a trial pod and look at its network. $question is a query for the cluster's DNS, in the notation of printf.
## Sets: $question
. trial-pod-functions.sh
. pod-sandbox-function.sh
kubelet_setting() {
  { cat /var/lib/kubelet/config.yaml; tr '\0' '\n' < "/proc/$(pgrep -o -x kubelet)/cmdline"; } 2> /dev/null |
    sed -n "s/^$1: *//p; s/^--$2=//p" | tr -d "\"'" | tail -n 1
}
## Prints why a trial pod would say nothing about this node. A static pod is critical, so on a full node kubelet would evict another for it.
obstacle() {
  for program in bash nsenter pgrep; do command -v $program > /dev/null || { echo $program; return; }; done
  limit=$(kubelet_setting maxPods max-pods)
  if @OWN_NETWORK@ && [ -z "$(ls /etc/cni/net.d 2> /dev/null)" ]; then
    echo network
  elif [ "$(kubelet_setting staticPodPath pod-manifest-path | sed 's,/$,,')" != "${trial_file%/*}" ]; then
    echo static
  elif [ $(($(pgrep -x pause | wc -l) + 3)) -gt "${limit:-110}" ]; then
    echo full
  elif [ -z "$sandbox_image" ]; then
    echo sandbox-image
  fi
}
## "start_test_pod SECONDS" ends the script with 10 after an obstacle, and with 11 if the pod does not start.
start_test_pod() {
  sandbox_image=$(pod_sandbox_image) || :
  word=$(obstacle)
  [ -z "$word" ] || { echo "$word" >&2; exit 10; }
  mkdir -p "${trial_file%/*}"
  start_trial_pod "$1" false && return
  ## Calico gives no address to a pod that the API server does not know.
  refusal="mirror pod.*$trial_name.*(forbidden|denied)"
  if journalctl -u kubelet --since "@$trial_start" --no-pager -q -o cat | grep -qiE "$refusal"; then
    echo refused >&2
    exit 10
  fi
  echo "${reason#*: }" >&2
  exit 11
}
has_ended() { [ ! -e "/proc/${trial_process:-0}" ]; }
## "resolves ADDRESS" asks over UDP, as applications do. The eighth byte counts the addresses in the response.
# shellcheck disable=SC2016 # bash expands it, because sh cannot connect
resolves() {
  nsenter -t "$trial_process" -n timeout 2 bash -c '
    exec 3<>"/dev/udp/$0/53" && printf "$1" | dd bs=512 iflag=fullblock >&3 || exit 1
    set -- $(dd bs=512 count=1 <&3 | od -An -tu1 -N8)
    [ "${8:-0}" -gt 0 ]
  ' "$1" "$question" 2> /dev/null
}
question='@QUESTION@'
pod_nameserver() { awk '$1 == "nameserver" { print $2; exit }' "/proc/$trial_process/root/etc/resolv.conf"; }
