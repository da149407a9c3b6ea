# Restores files that existed before, and removes the others.
if [ -e "$before/kept" ]; then
  while read -r f; do
    if [ -e "$before/files$f" ] || [ -L "$before/files$f" ]; then
      mkdir -p "${f%/*}"
      cp -a "$before/files$f" "$f.clusterpanel"
      [ ! -L "$f" ] || rm -f "$f"
      mv -f "$f.clusterpanel" "$f"
    elif was_there "$f"; then
      echo "$f was not restored: the host has lost its copy of the original" >&2
    else
      rm -f "$f"
    fi
  done < "$before/kept"
fi
