## Logins are in config.toml, where each is bound to one server. In kubelet's config.json, mirrors would get the registry's.
## $file has the runtime's settings.
## Sets: $file
. registry-functions.sh
. restart-runtime-function.sh
file=/etc/containerd/config.toml
activate() { systemctl reset-failed containerd || :; restart_runtime containerd; }
is_up() { timeout 10 crictl ps -q >/dev/null 2>&1; }
# Others can need the settings of a containerd that the panel has neither installed nor reconfigured.
may_change() { [ -e @MARK@ ] || [ -d /etc/containerd/before-clusterpanel ] || ! command -v containerd > /dev/null; }
edit() { text=$(printf '%s\n' "$text" | "$@"); }
others() { printf '%s\n' "$text" | sed '/^# clusterpanel begin/,/^# clusterpanel end/d; s/#.*//' | tr -d "\"' \t\r"; }
table() {
  header="[$(echo "$registry.$1" | tr -d '"')]"
  if others | grep -qxF "$header"; then
    ! may_change || refuse owned "$file: [$registry.$1]"
    line=$(printf %s "$2" | tr -d '" ')
    ## Preflight has no passwords.
    [ "$line" != auth=unknown ] || return 0
    ## Not with grep, whose command line would show a login.
    case $(others | awk -v header="$header" '/^\[/ { ours = $0 == header } ours { printf "%s;", $0 }') in
      *";$line;"*) return 0 ;;
    esac
    refuse foreign "$file: [$registry.$1] ${2%% *} as in the settings"
  fi
  may_change || refuse foreign "$file: [$registry.$1]"
  tables=$(printf '%s\n[%s]\n  %s' "$tables" "$registry.$1" "$2")
}
mirrors() {
  # Up to 1.4, the defaults have this table.
  if [ "$1" = docker.io ] && may_change; then
    edit sed '/^ *\[.*mirrors."docker.io"\]$/{N;/endpoint = \["https:..registry-1.docker.io"\]$/d;}'
  fi
  table "mirrors.\"$1\"" "endpoint = $2"
}
find_folder() {
  folder=$(others | awk -F = '/^\[/ { ours = /[.]registry\]$/ } ours && $1 == "config_path" { print $2 }')
  # This is the default of 2.2, whose transfer service takes the list for one path.
  if [ "$folder" = /etc/containerd/certs.d:/etc/docker/certs.d ] && may_change; then
    if [ ! -d /etc/docker/certs.d ] || containerd --version | grep -qE ' v?2[.]2[.]'; then folder=; fi
  fi
  folder=${folder%%:*}
  [ -z "$folder" ] || return 0
  folder=/etc/containerd/certs.d
  may_change || refuse foreign "$file: [$registry] config_path = \"$folder\""
  edit awk -v line="      config_path = \"$folder\"" -v table="[$registry]" '
    /^[ \t]*\[/ { ours = /[.]registry\]/; if (ours) { print; print line; found = 1; next } }
    !(ours && /^[ \t]*config_path/) { print }
    END { if (!found) { print table; print line } }'
}
hosts() {
  find_folder
  # A hosts.toml would hide the owner's certificates, and the other spelling of a port would hide it.
  for own in "$folder/$1/"*.crt "$folder/$1/"*.cert "$folder/$(echo "$1" | tr : _)_"; do
    [ -e "$folder/$1/hosts.toml" ] || [ ! -e "$own" ] || refuse owned "$own"
  done
  [ -d "$folder/$1" ] || [ ! -e "$folder/_default/hosts.toml" ] || refuse hides "$folder/$1"
  put "$folder/$1/hosts.toml" "$2"
}
# It came with 1.5, and containerd refuses it together with the earlier tables.
has_hosts_toml() {
  ! containerd --version | grep -qE '^[^ ]+ [^ ]+ v?1[.][0-4][.]' && ! others | grep -qE '[.]registry[.](mirrors[.]|configs[.].*[.]tls\])'
}
configure() {
  text=$(cat "$file" 2>/dev/null) || text=
  tables=
  case $(others | sed -n '/^\[/q; s/^version=//p') in
    '' | 1) registry=plugins.cri.registry ;;
    2) registry='plugins."io.containerd.grpc.v1.cri".registry' ;;
    *) registry='plugins."io.containerd.cri.v1.images".registry' ;;
  esac
  @CERTIFICATES@
  if has_hosts_toml; then
    @HOSTS@
  else
    @TABLES@
  fi
  # shellcheck disable=SC2086 # pairs of words
  set -- $logins
  while [ $# -gt 0 ]; do table "configs.\"$1\".auth" "auth = \"$2\""; shift 2; done
  [ -z "$tables" ] || tables=$(printf '# clusterpanel begin%s\n# clusterpanel end' "$tables")
  if [ "$tables" != "$(printf '%s\n' "$text" | sed -n '/^# clusterpanel begin/,/^# clusterpanel end/p')" ]; then
    edit sed '/^# clusterpanel begin/,/^# clusterpanel end/d'
    text=$(printf '%s\n%s' "$text" "$tables")
  fi
  switch containerd "$file" "$text"
  # Until the node has changed its runtime, it needs the files for Docker.
  grep -qs -e '--network-plugin=cni' /var/lib/kubelet/kubeadm-flags.env || remove_others
}
