## "has_panel_data" succeeds if a panel on this host has its data in /var/lib/clusterpanel.
# Earlier versions of the panel keep their data in the folder of nodes, and their user can write to it.
has_panel_data() {
  [ ! -e /var/lib/clusterpanel/clusterpanel.db ] || return 0
  [ -e /etc/clusterpanel/settings.json ] || return 1
  grep -q '"/var/lib/clusterpanel[/"]' /etc/clusterpanel/settings.json ||
    [ "$(stat -L -c %U /var/lib/clusterpanel 2>/dev/null)" = clusterpanel ]
}
