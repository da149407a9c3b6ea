## "patch_state" prints "old", "right", or nothing if the member does not respond. Needs etcd-function.sh.
## $image is the image of etcd that the update installs, and $flag a flag that it sets, or empty.
## Sets: $image
image=@IMAGE@ flag=@FLAG@
has_flag() { [ -z "$flag" ] || grep -q -e "- $flag\$" /etc/kubernetes/manifests/etcd.yaml; }
has_begun() {
  [ -e /var/lib/clusterpanel/settings/previous-etcd/etcd.yaml ] || return
  if [ "$flag" ]; then has_flag; else grep -qF "image: $image" /etc/kubernetes/manifests/etcd.yaml; fi
}
is_updated() { works && [ "$(patch_state)" = right ]; }
# The member is asked, because a tag can be wrong. One with the next minor version must never get this image.
running_patch() {
  etcd endpoint status -w json 2>/dev/null | sed -n 's/.*"version":"\([0-9.]*\).*/\1/p' |
    awk -F . '{ if (($1 "." $2) != "@MINOR@") print "other"; else print ($3 < @PATCH@ ? "earlier" : "enough") }'
}
patch_state() {
  case $(running_patch) in
    earlier) echo old ;;
    enough) if has_flag; then echo right; else echo old; fi ;;
    other) echo right ;;
  esac
}
