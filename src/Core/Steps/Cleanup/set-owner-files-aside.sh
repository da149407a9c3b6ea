rejoins=yes
. owner-files-function.sh
# Files of an earlier attempt stay, because the host may have been cleaned since.
[ -d @ASIDE@ ] || mkdir -m 700 @ASIDE@
{ owner_files | sed -n 's/^carried //p'; printf '%s\n' @PATHS@; } | while IFS= read -r file; do
  [ -f "$file" ] || [ -L "$file" ] || continue
  # Not "cp --parents", which fails with absolute paths in coreutils 9.1.
  mkdir -p @ASIDE@"${file%/*}"
  rm -f @ASIDE@"$file"
  cp -a "$file" @ASIDE@"$file"
done
# The host still needs the fixes of its preflight checks, which cleaning would undo.
for fix in /var/lib/clusterpanel/fixes/*; do
  [ -f "$fix" ] || continue
  mkdir -p @ASIDE@"${fix%/*}"
  mv -f "$fix" @ASIDE@"$fix"
done
sync
