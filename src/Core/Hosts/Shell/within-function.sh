## "within SECONDS COMMAND…" repeats a command until it succeeds, and fails after that time.
within() {
  end=$(($(date +%s) + $1))
  shift
  until "$@"; do
    [ "$(date +%s)" -lt "$end" ] || return 1
    sleep 1
  done
}
