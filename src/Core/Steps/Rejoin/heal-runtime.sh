## Reads: $setting_files
## Sets: $whose
# The owner's own runtime is never changed.
[ -e @MARK@ ] || exit 0
. keep-function.sh
. delete-functions.sh
. detach-function.sh
. put-aside-functions.sh
. remove-logins-function.sh
. restart-runtime-function.sh
@RUNTIME_FUNCTIONS@
drop_ins=/etc/systemd/system/@RUNTIME@.service.d
# The owner's settings wait here while the runtime is tried without them.
saved=/var/lib/clusterpanel/runtime-settings
judge() {
set +eu
whose=ours
@JUDGE@
said=$(runs_container @PAUSE@ 2>&1 < /dev/null) || echo "unable to run a container: $said"
}
install_from_package() {
@INSTALL@
note_sums
}
works() {
  mkdir -p /etc/cni/net.d
  systemctl daemon-reload
  systemctl enable -q @RUNTIME@
  systemctl reset-failed @RUNTIME@ 2> /dev/null
  restart_runtime @RUNTIME@
  # Old units do not wait for the socket.
  for pause in 0 2 5; do
    sleep $pause
    why=$(judge)
    [ "$why" ] || return 0
  done
  echo "@RUNTIME@ does not work: ${why#ours }"
  return 1
}
use_defaults() {
  # systemd keeps starting one that fails. Without its settings, Docker would add its own network and block forwarding.
  systemctl is-active -q @RUNTIME@ || systemctl stop @RUNTIME@ || :
  for own in $setting_files "$drop_ins"/*.conf; do
    case $own in */clusterpanel-proxy.conf) continue ;; "$drop_ins"/*) ;; *) ! is_as_left "$own" || continue ;; esac
    [ -e "$own" ] || continue
    mkdir -p "$saved${own%/*}"
    mv -f "$own" "$saved$own"
  done
  install_from_package
}
each_saved() {
  for own in $setting_files "$saved$drop_ins"/*; do
    own=${own#"$saved"}
    if [ -e "$saved$own" ] || [ -L "$saved$own" ]; then "$1" "$saved$own" "$own"; fi
  done
}
copy_back() { cp -a "$1" "$2.clusterpanel"; mv -f "$2.clusterpanel" "$2"; }
give_up() { remove_logins "$1" || :; copy_aside "$1" "$2"; echo "set $2 aside as $place"; }
move_back() { delete "@DATA@/${1##*/}"; mv "$1" @DATA@/; }
stop_runtime() {
@STOP@
  detach /run/@RUNTIME@/ @DATA@/
}

if [ -d $saved ] || { { needs_restart || [ "$(judge)" ]; } && ! works; }; then
  # An older version must not open the database of a newer one.
  case ${why:-} in *'in a version'*) stop_runtime; put_aside @DATA@/ ;; esac
  [ -d $saved ] || mkdir -m 700 $saved
  echo "installing @RUNTIME@ again"
  use_defaults
  if ! works; then
    stop_runtime
    mkdir -p @DATA@
    put_aside @DATA@/
    if ! works; then
      # The cause is another, such as a full disk.
      stop_runtime
      each_in "$place" move_back
      rmdir "$place"
      each_saved copy_back
      delete $saved
      echo "a new installation of @RUNTIME@ does not work either: ${why#ours }" >&2
      exit 1
    fi
  fi
  echo "@RUNTIME@ works with the defaults"
  each_saved copy_back
  if ! works; then
    use_defaults
    each_saved give_up
    works || exit 1
  fi
  delete $saved
fi
# They can be damaged too, and the package has them.
remove_images @IMAGES@
