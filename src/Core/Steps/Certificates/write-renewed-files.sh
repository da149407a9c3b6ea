umask 077
new=/etc/kubernetes/renewed
rm -rf "$new"
mkdir "$new"
tar -C "$new" -xpf - --no-same-owner
@MOVE_FILES@
rmdir "$new"
