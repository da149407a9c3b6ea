# shellcheck shell=bash
# For the tests of packages on lab hosts. The panel is on h1.

fail() { echo "package: $1" >&2; exit 1; }
on_panel() { lab/hosts exec h1 sh -c "$1"; }
send() { lab/hosts exec h1 sh -c "cat > '$2' && chmod 644 '$2'" < "$1"; }
address() { lab/hosts status | awk -v host="$1" '$1 == host { print $2 }'; }
process() { on_panel 'systemctl show --property=MainPID --value clusterpanel'; }
# has PATTERN TEXT WHAT
has() { grep -qE -- "$1" <<< "$2" || fail "$3: $2"; }
# until_true SECONDS WHAT COMMAND…
until_true() {
  local deadline=$((SECONDS + $1)) what=$2
  shift 2
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "timeout while waiting for $what"
    sleep 0.5
  done
}
