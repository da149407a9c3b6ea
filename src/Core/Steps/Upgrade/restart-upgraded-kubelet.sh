## Reads: $pause
@USE_PAUSE_IMAGE@
flags=/var/lib/kubelet/kubeadm-flags.env
# kubelet does not start with flags that its version no longer has. Not every kubeadm removes those that an earlier one wrote, and none
# updates the pause image.
if [ -e "$flags" ]; then
  cp -p "$flags" "$flags.new"
  awk -v removed=' @REMOVED_FLAGS@ ' -v pause="$pause" '
    /^KUBELET_KUBEADM_ARGS=/ {
      sub(/^[^=]*="?/, "")
      sub(/"$/, "")
      if (pause != "") { sub(/--pod-infra-container-image=[^ ]*/, ""); $0 = $0 " --pod-infra-container-image=" pause }
      count = split($0, words, " ")
      rest = ""
      for (i = 1; i <= count; i++) {
        name = words[i]
        sub(/^--/, "", name)
        sub(/=.*/, "", name)
        if (!index(removed, " " name " ")) rest = rest (rest == "" ? "" : " ") words[i]
      }
      $0 = "KUBELET_KUBEADM_ARGS=\"" rest "\""
    }
    { print }' "$flags" > "$flags.new"
  mv -f "$flags.new" "$flags"
fi
systemctl daemon-reload
systemctl restart kubelet
. delete-functions.sh
# Only the current package is needed. Each takes about a gigabyte.
for old in /var/lib/clusterpanel/package/*; do
  case $old in */@PACKAGE@*) ;; *) delete "$old" ;; esac
done
