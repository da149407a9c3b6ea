## Ends the script with "damaged" unless the node's registries are as a change of the panel has left them.
damaged() { echo damaged; exit 0; }
records=/var/lib/clusterpanel/registries
if [ ! -d $records ] || [ -e $records/previous ] || [ -e $records/writing ]; then damaged; fi
cut -d ' ' -f 2 $records/files 2> /dev/null | while read -r written; do
  # A file that the panel has deleted is no longer in this list.
  if [ ! -e "$written" ] && grep -qsxF "$written" /var/lib/clusterpanel/settings/made; then exit 1; fi
done || damaged
# Each change of the registries ends with a change of that folder.
is_edited() { [ ! -e "$1" ] || [ "$(find -H "$1" -prune -newer $records)" ]; }
block() { sed -n '/^# clusterpanel begin/,/^# clusterpanel end/p' /etc/containerd/config.toml 2> /dev/null; }
has_logins() {
  [ "$1" ] || return 1
  for auth in $1; do grep -qxF "$(printf %s "$auth" | sha256sum)" $records/auths || return 1; done
}
# An owner's edit elsewhere in the runtime's settings leaves the registries intact.
runtime=@RUNTIME@
if [ $runtime = docker ]; then
  ! is_edited /etc/docker/daemon.json || [ -s $records/files ] || grep -qs '^{ "registry-mirrors"' /etc/docker/daemon.json || damaged
elif is_edited /etc/containerd/config.toml; then
  if [ -s $records/auths ]; then
    has_logins "$(block | sed -n 's/^ *auth = "\(.*\)"$/\1/p')" || damaged
  else
    [ "$(block)" ] || grep -qs '^ *config_path *= *"/[^:]*"' /etc/containerd/config.toml || damaged
  fi
fi
