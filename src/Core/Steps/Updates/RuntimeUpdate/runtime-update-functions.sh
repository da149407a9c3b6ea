## What an update of the runtime decides before it changes anything. "choose_parts" unpacks the package's programs to the folder $files, and
## sets $parts to those that change. "choose_trial" sets $host_network to the value with which a trial pod starts before the update.
## Sets: $files $host_network $parts
. keep-function.sh
. install-program-function.sh
. check-containerd-function.sh
. reads-settings-function.sh
. part-version-functions.sh
. trial-pod-functions.sh
files=@KUBE@/containerd/files settings=/etc/containerd/config.toml downgrades=@DOWNGRADES@
number_of() { echo "$1" | awk -F . '{ printf "%d", ($1 * 1000 + $2) * 1000 + $3 }'; }
# Sets $parts to those that the package replaces. It changes nothing that runs.
choose_parts() {
  mkdir -p "$files"
  tar -C "$files" --no-same-owner -xzf @BUNDLE@
  parts=''
  for part in containerd runc cni-plugins; do
    own=$(program_of $part)
    [ -e "$files$own" ] || continue
    chmod u+x "$files$own"
    old=$(version_of "$own") new=$(version_of "$files$own")
    if ! is_ours "$own"; then echo "$part ${old:+$old }stays, because the panel has not installed this program"
    elif [ -z "$new" ] && [ $part = cni-plugins ]; then echo "$part ${old:+$old }stays, because the package's print no version"
    elif [ -z "$new" ]; then
      echo "the package's $part does not run on this host: $("$files$own" --version 2>&1 | head -n 1)" >&2
      exit 1
    elif [ "$new" = "$old" ]; then echo "$part $old is up to date"
    elif [ "$(number_of "$new")" -lt "$(number_of "$old")" ] && ! $downgrades; then echo "$part $old stays, because the package has $new"
    else
      echo "$part changes from ${old:-an unknown version} to $new"
      parts="$parts $part"
    fi
  done
}
check_parts() {
  case $parts in *containerd*) ;; *) return 0 ;; esac
  path=$PATH
  PATH=$files/usr/local/bin:$PATH
  check_containerd
  reads_settings || { echo "the package's containerd cannot use $settings: correct that file first" >&2; exit 1; }
  PATH=$path
}
# A pod network that is missing or broken is no fault of the update.
choose_trial() {
  for host_network in false true; do
    if start_trial_pod 45 $host_network; then end_trial_pod; return 0; fi
  done
  end_trial_pod
  echo "even before the update, $reason" >&2
  exit 1
}
