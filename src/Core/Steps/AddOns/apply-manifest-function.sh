## apply_manifest FILE MANAGER FORCE OVERWRITE. The last two are true or false, for a server-side and a client-side apply.
apply_manifest() {
  deadline=$(($(date +%s) + 180)) server=true force=$3
  until out=$(
    if "$server"; then
      @KUBECTL@ apply --server-side --field-manager="$2" --force-conflicts="$force" -f "$1" 2>&1
    else
      @KUBECTL@ apply --overwrite="$4" -f "$1" 2>&1
    fi
  ); do
    again=false
    case $out in
      *'Apply failed with'*) ;;
      # The server refuses some manifests that kubectl merges: with a variable twice, or before 1.20 with a port without protocol.
      *'failed to create typed patch object'* | *'Server-side apply not available'*)
        printf '%s\n' "$out" 'Applying client-side instead.'
        again=$server server=false ;;
      # An object needs a CRD, webhook, Namespace or account of the same manifest. Later conflicts are with the controllers that start now.
      *'no matches for kind'* | *'could not find the requested resource'* | *'failed calling webhook'* | *'" not found'*)
        again=true force=true ;;
      # The API server or etcd is busy, or restarts.
      *[Tt]imeout* | *'timed out'* | *'deadline exceeded'* | *'was refused'* | *'connection re'* | *'leader changed'* | \
        *'unable to handle the request'* | *'oo many requests'* | *': EOF'* | *'connection lost'*) again=true ;;
    esac
    if ! "$again" || [ "$(date +%s)" -gt "$deadline" ]; then
      printf '%s\n' "$out" >&2
      return 1
    fi
    sleep 2
  done
  printf '%s\n' "$out"
}
