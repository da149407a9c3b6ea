. apply-manifest-function.sh
manifest=@MANIFEST@ overwrite=@OVERWRITE@ accepted=false
# Other errors are no obstacle yet: a dry run creates no Namespace or CRD for the objects that follow.
@KUBECTL@ apply --server-side --field-manager=clusterpanel @DRY_RUN@ -o name -f "$manifest" 2> errors | sort > passed
if grep -q 'Apply failed with' errors; then
  {
    # kubectl names the fields of a conflict, but not their object.
    @KUBECTL@ get --ignore-not-found -o name -f "$manifest" 2> /dev/null | sort | comm -23 - passed
    sed -n 's/.*\(conflicts\{0,1\} with "\)/\1/p; /^- \./p' errors
  } > conflicts
  cat conflicts >&2
  # Only what a user could read before is overwritten.
  if ! "$overwrite" || [ "$(sort conflicts)" != "$(sort "$manifest.conflicts" 2> /dev/null)" ]; then
    cp conflicts "$manifest.conflicts"
    echo 'Others have set these fields, so nothing was applied.' \
      'Apply the add-on again with "Overwrite", or from a package whose manifest has their values.' >&2
    exit 1
  fi
  accepted=true
fi
# With this annotation, kubectl takes over all fields of an earlier client-side apply, and deletes those that the manifest lacks.
# It stays if this apply is client-side too. Objects that do not exist yet cause errors.
if ! grep -q -e 'failed to create typed patch object' -e 'Server-side apply not available' errors; then
  @KUBECTL@ annotate -f "$manifest" kubectl.kubernetes.io/last-applied-configuration- > /dev/null 2>&1 || :
fi
apply_manifest "$manifest" clusterpanel "$accepted" "$overwrite"
rm -f "$manifest.conflicts"
