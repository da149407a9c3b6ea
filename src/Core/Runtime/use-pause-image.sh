## Gives containerd the package's pause image if the settings are the panel's, and sets $pause to the one that containerd uses.
## Sets: $pause
. sandbox-image-function.sh
. pause-image-function.sh
. as-left-functions.sh
. new-settings-function.sh
. restart-runtime-function.sh
pin() { ctr -n k8s.io images label "$1" io.cri-containerd.pinned=pinned >/dev/null; }
file=/etc/containerd/config.toml
# Others can need the settings of a containerd that the panel has neither installed nor reconfigured.
if { [ -e @MARK@ ] || [ -d /etc/containerd/before-clusterpanel ]; } && [ -e "$file" ] && pin '@PAUSE@'; then
  # With owner and mode, because the file can contain the passwords of registries.
  cp -p "$file" "$file.new"
  with_pause_image < "$file" > "$file.new"
  if cmp -s "$file.new" "$file"; then rm -f "$file.new"; else will_edit "$file"; mv -f "$file.new" "$file"; fi
  note_sums
  # The last attempt may have ended between the change and the restart.
  if has_new_settings; then restart_runtime containerd; fi
fi
# On a full disk, kubelet deletes unused images. Up to 1.28 it keeps the pause image that its flags name, later those that are pinned.
pause=$(sandbox)
[ -z "$pause" ] || pin "$pause" || :
