. patch-function.sh
. apply-manifest-function.sh
cat > added.yaml
cat >> added.yaml <<'OBJECTS'
---
@ADDED@
OBJECTS
patch_all() {
@CHANGE@
}
## kubectl 1.17 cannot ask the server.
dry_run=@DRY_RUN@
[ -z "$dry_run" ] || patch_all > /dev/null
dry_run=
patch_all
if grep -q '^kind:' added.yaml; then apply_manifest added.yaml kubectl true true; fi
