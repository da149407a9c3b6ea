@REMOVE_NODE@
@LEAVE_RUNTIMES@
if [ ! -e @MARK@ ] && [ -e /var/lib/clusterpanel/before/images ]; then
  # A container runtime that stays keeps its own images.
  @CLUSTER_IMAGES@ | while read -r image; do @REMOVE_IMAGE@ "$image" >/dev/null 2>&1 || :; done
@UNPIN@
fi
