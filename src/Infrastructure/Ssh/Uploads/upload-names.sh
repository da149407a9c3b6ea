## What the scripts of an upload begin with. $t is the target file, $d its directory, $p the partial file, and $s the SHA-256 of the whole.
## Sets: $d $p $s $t
set -eu
export LC_ALL=C
umask 022
s=@SHA256@
t=@PATH@
[ -d "${t%/*}/" ] || mkdir -p -m 700 "${t%/*}/"
## /proc shows only the directory's real path.
d=$(cd "${t%/*}/" && pwd -P)
t="${d%/}/${t##*/}"
p="$t.@PART@.part"
