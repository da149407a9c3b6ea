## Prints a checksum of the registries and the proxy that the panel has given a node. Prints nothing if they are damaged or half written.
. as-left-functions.sh
state=/var/lib/clusterpanel/registries
if [ -e $state/previous ] || [ -e /var/lib/clusterpanel/proxy-needs-restart ]; then exit 0; fi
is_as_left /etc/containerd/config.toml || exit 0
is_as_left /etc/docker/daemon.json || exit 0
files=$(cut -d ' ' -f 2 $state/files 2> /dev/null | sort -u)
for file in $files; do
  # A file that the panel has deleted is no longer in this list.
  if [ ! -e "$file" ] && grep -qsxF "$file" /var/lib/clusterpanel/settings/made; then exit 0; fi
done
settings() {
  for file in $files; do cksum "$file" || :; done
  sed -n '/^# clusterpanel begin/,/^# clusterpanel end/p' /etc/containerd/config.toml || :
  grep '^{ "registry-mirrors"' /etc/docker/daemon.json || :
  cat /etc/systemd/system/*.service.d/clusterpanel-proxy.conf || :
  # Each node has its own address among the exceptions.
  sed -E 's/,@ADDRESS@(,|$)/\1/' /etc/systemd/system/*.service.d/clusterpanel-proxy.env || :
}
settings 2> /dev/null | cksum | sed 's/^/registries /'
