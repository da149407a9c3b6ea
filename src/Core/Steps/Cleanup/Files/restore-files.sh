## Reads: $before
# Restores files that existed before, and removes the others. What somebody has changed since is no longer the panel's.
# firewalld watches its files, and writes a policy anew if its service goes first.
policies='^/etc/firewalld/policies/'
{ listed kept | grep $policies || :; listed kept | grep -v $policies || :; } | while IFS= read -r f; do
  rm -f "${f%/*}/.${f##*/}.clusterpanel"
  if is_original "$f"; then continue; fi
  if has_lost_original "$f"; then
    echo "$f was not restored: the host has lost its copy of the original" >&2
    continue
  fi
  if is_needed_by_others "$f"; then
    ! has_original "$f" || copy_aside "$before/files$f" "$f"
    continue
  fi
  is_ours "$f" || case $f in
    # A unit would be left without its program.
    /etc/systemd/system/*) put_aside "$f" ;;
    *)
      report_kept edited "$f"
      ! has_original "$f" || copy_aside "$before/files$f" "$f"
      continue ;;
  esac
  if has_original "$f"; then
    mkdir -p "${f%/*}"
    cp -a "$before/files$f" "$f.clusterpanel"
    mv -fT "$f.clusterpanel" "$f"
  else
    rm -f "$f"
  fi
done
