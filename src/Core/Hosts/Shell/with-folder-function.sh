## "with_folder FOLDER PATH COMMAND…" runs a command that sees FOLDER at PATH, while no other process does. kubeadm writes to fixed paths.
# shellcheck disable=SC2016
with_folder() { unshare -m sh -ec 'mount --make-rprivate /; mount -n --bind "$1" "$2"; shift 2; exec "$@"' sh "$@"; }
