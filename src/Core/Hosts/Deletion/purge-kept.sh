#!/bin/sh
# Deletes what ClusterPanel has set aside on this host. Usage: sh purge [--list | --all]
#   --list  only print the kind, the KiB and the path of all that it has kept
#   --all   also delete the files that stay in Kubernetes' folders
set -eu
. environment.sh
. delete-functions.sh
case ${1:-} in '' | --list | --all) ;; *) sed -n '2,4s/^# //p' "$0" >&2; exit 2 ;; esac
cd /var/lib/clusterpanel-kept
for link in list/*; do
  [ -L "$link" ] || continue
  kind=${link#*/} path=$(readlink "$link" && echo .)
  kind=${kind%-*} path=${path%?.}
  # On a node, these folders are in use again.
  [ "$kind" = aside ] || { [ ! -s /var/lib/clusterpanel/lease ] && [ ! -e /etc/kubernetes/kubelet.conf ]; } || continue
  if [ "${1:-}" = --list ]; then
    size=0
    if [ -z "$(mounts_at "$path")" ]; then
      [ -L "$path" ] || [ -e "$path" ] || continue
      size=$(timeout 30 du -sk "$path" | sed -n '1s/[^0-9].*//p')
    fi
    printf '%s %s %s\n' "$kind" "${size:-0}" "$(printf %s "$path" | tr '[:cntrl:]' '?')"
    continue
  fi
  case $kind${1:-} in aside* | stays--all) delete "$path"; printf 'deleted %s\n' "$path" ;; stays) continue ;; esac
  while path=${path%/*}; do
    case $path in */clusterpanel-kept*) rmdir "$path" 2> /dev/null || break ;; *) break ;; esac
  done
  rm "$link"
done
if [ "${1:-}" != --list ] && rmdir list 2> /dev/null; then
  rm purge
  rmdir /var/lib/clusterpanel-kept 2> /dev/null || :
fi
