## A stopped unit is configuration drift.
systemctl is-active -q @UNIT@ || exit 0
timeout 6 @REQUEST@ > /dev/null
case $? in 0 | 127) ;; *) echo "silent @UNIT@" ;; esac
## Running containers keep their layers open, and containerd still lists the images. Only a new container would fail.
sed -n 's|^overlay [^ ]*/k8s.io/[^ ]* .*lowerdir=\(/[^:, ]*\).*upperdir=\([^, ]*\).*|\1 \2|p' /proc/mounts | {
  all=0 lost=0
  while read -r layer own; do
    all=$((all + 1))
    [ ! -d "$layer" ] || continue
    lost=$((lost + 1)) folder=${layer%/*/*}
    ## A mount that was left behind by a deleted container has lost its own layer too.
    [ ! -d "$own" ] || { echo "layers $folder"; exit; }
  done
  [ $lost = 0 ] || [ $lost != $all ] || echo "layers $folder"
}
