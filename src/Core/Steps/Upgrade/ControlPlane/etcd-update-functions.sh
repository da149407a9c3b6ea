## "patch_state" prints "old", "right", or nothing if the member does not respond. Needs etcd-function.sh.
## $image is the image of etcd that the update installs.
## Sets: $image
image=@IMAGE@
has_begun() {
  [ -e /var/lib/clusterpanel/settings/previous-etcd/etcd.yaml ] && grep -qF "image: $image" /etc/kubernetes/manifests/etcd.yaml
}
is_updated() { works && [ "$(patch_state)" = right ]; }
# The member is asked, because a tag can be wrong. One with the next minor version must never get this image.
patch_state() {
  etcd endpoint status -w json 2>/dev/null | sed -n 's/.*"version":"\([0-9.]*\).*/\1/p' |
    awk -F . '{ print (($1 "." $2) == "@MINOR@" && $3 < @PATCH@ ? "old" : "right") }'
}
