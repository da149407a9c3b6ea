## Docker reads CAs at each pull and mirrors at a signal, so it never restarts. Docker gets logins from kubelet.
## $file has the runtime's settings.
## Sets: $file
. registry-functions.sh
file=/etc/docker/daemon.json
# Not in kubelet's own folder, which the undoing of a failed join empties.
keyring=/.docker/config.json
mirrors=@MIRRORS@
activate() { systemctl kill --kill-who=main -s HUP docker; }
is_up() { [ "$(timeout 10 docker info -f '{{json .RegistryConfig.Mirrors}}' | sed 's/^null$/[]/')" = "$mirrors" ]; }
set_mirrors() {
  # The first line is the panel's. An empty list stays, because Docker reloads only the settings that its file has.
  first=$(head -n 1 "$file" 2>/dev/null) || :
  case $first in
    '{ "registry-mirrors": ['*'],') [ -e @MARK@ ] || first= ;;
    '{') if [ "$mirrors" = '[]' ] || [ ! -e @MARK@ ] || grep -q registry-mirrors "$file"; then first=; fi ;;
    *) first= ;;
  esac
  if [ "$first" ]; then
    switch docker "$file" "$(echo "{ \"registry-mirrors\": $mirrors,"; tail -n +2 "$file")"
  elif [ "$mirrors" != '[]' ]; then
    is_up || refuse foreign "$file: \"registry-mirrors\": $mirrors"
  else
    # The owner's mirrors would get the login of Docker Hub.
    case $logins in *//index.docker.io/*) is_up || refuse owned "$file: registry-mirrors" ;; esac
  fi
}
configure() {
  @CERTIFICATES@
  set_mirrors
  if [ "$logins" ]; then
    # kubelet reads only the first that it finds.
    for own in /var/lib/kubelet/config.json /var/lib/kubelet/.dockercfg; do [ ! -e "$own" ] || refuse owned "$own"; done
    put "$keyring" "{\"auths\": {$(printf '%s\n' "$logins" | sed 's/\(.*\) \(.*\)/"\1": {"auth": "\2"}/; $!s/$/,/')}}"
  fi
  remove_others
  # kubelet would keep the previous logins for five minutes.
  known=${logins:+$(printf %s "$logins" | sum)}
  [ "$known" != "$(cat "$state/logins" 2>/dev/null)" ] || return 0
  differ
  [ "$writes" ] || return 0
  systemctl try-restart kubelet
  echo "$known" > "$state/logins"
}
