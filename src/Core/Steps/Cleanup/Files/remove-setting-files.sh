## Removes the files that the panel has written for settings and registries, and its logins from the files that stay.
. remove-logins-function.sh
# The files of the settings and registries, and the folders that were made for them.
sort -ru /var/lib/clusterpanel/settings/made 2> /dev/null | while IFS= read -r made; do
  rm -f "$made.clusterpanel"
  if [ -d "$made" ]; then rmdir "$made" 2> /dev/null || :
  elif [ ! -e "$made" ]; then continue
  elif grep -qsxF "$(sha256sum < "$made" | cut -c 1-64) $made" /var/lib/clusterpanel/settings/written /var/lib/clusterpanel/registries/files
  then rm -f "$made"
  else
    remove_logins "$made" || :
    # Earlier versions of the panel have kept no checksums. Their logins for Docker have this form.
    [ "$made" != /.docker/config.json ] || [ -e /var/lib/clusterpanel/registries/auths ] || sed -i 's/{"auth": "[^"]*"}/{}/' "$made"
    report_kept edited "$made"
  fi
done
# Those for containerd are a part of its settings, of which a repair or an abandoned rebuild has kept copies.
saved=/var/lib/clusterpanel/runtime-settings
set -- /etc/containerd/config.toml* /etc/containerd-before-repair-*.toml $saved/etc/containerd/config.toml
sed -n '/^# clusterpanel begin/,/^# clusterpanel end/s/^ *auth = "\(.*\)"/\1/p' "$@" 2> /dev/null | while read -r auth; do
  mkdir -p /var/lib/clusterpanel/registries
  printf %s "$auth" | sha256sum >> /var/lib/clusterpanel/registries/auths
done
for settings; do ! remove_logins "$settings" || : > /var/lib/clusterpanel/containerd-needs-restart; done
[ -z "$(find $saved ! -type d 2> /dev/null)" ] || copy_aside $saved /var/lib/runtime-settings
