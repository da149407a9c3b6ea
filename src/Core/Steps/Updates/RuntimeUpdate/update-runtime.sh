. runtime-update-functions.sh
. runtime-roll-back-functions.sh
# The programs of the package that replace those of the host. Others, such as a pod network, can have installed some of the same name.
each_program() {
  for part in $parts; do
    own=$(program_of "$part")
    for file in "$files${own%/*}"/*; do
      if [ ! -e "${file#"$files"}" ] || is_ours "${file#"$files"}"; then "$1" "$file" "${file#"$files"}"; fi
    done
  done
  # containerd 2 does not understand the crictl of an earlier archive.
  case $parts in *containerd*) ;; *) return 0 ;; esac
  for file in /usr/local/bin/crictl /usr/bin/crictl; do
    if [ ! -e "$files$file" ] && [ -e @KUBE@/bin/crictl ] && is_ours $file; then "$1" @KUBE@/bin/crictl $file; fi
  done
}
keep_old() { keep_copies "$2"; }
install_new() { install_program "$1" "${2%/*}/"; }
update() {
  case $parts in *containerd*) end_pods_for "$files/usr/local/bin/containerd" ;; esac
  each_program install_new
  case $parts in *containerd*) restart_runtime containerd ;; esac
  systemctl start kubelet
}
if [ -d "$rollback_copies" ] && [ -e "$updated" ]; then exit 0; fi
# A reboot can have ended an attempt between two programs.
roll_back
choose_parts
check_parts
[ "$parts" ] || exit 0
choose_trial
each_program keep_old
# Whatever fails from here on, the node goes back.
trap 'roll_back || :; note_sums; echo "$failure" >&2' EXIT
failure="the package's programs could not be installed and started: see journalctl -u containerd"
update
start_trial_pod 150 "$host_network" || { failure="with the package's programs, $reason"; exit 1; }
trap note_sums EXIT
end_trial_pod
: > "$updated"
echo "a new pod has started"
