. apply-manifest-function.sh
apply_manifest @MANIFEST@ kubectl true true
