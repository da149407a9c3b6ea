## "apply_patch FILE TYPE TEXT" changes a file with one patch, and "patch_file TARGET FILE" with those of the cluster.
# Without the comment, kubectl takes all YAML that starts with a brace for JSON.
# shellcheck disable=SC2317,SC2329
apply_patch() {
  patched=$(kubectl --kubeconfig /dev/null patch --local -f - --type "$2" -p "$(printf '#\n%s\n#' "$3")" -o yaml < "$1") &&
    printf '%s\n' "$patched" > "$1"
}
# shellcheck disable=SC2317,SC2329
next_patch() { [ "$1" != "$patch_target" ] || [ "$patch_failed" ] || apply_patch "$patch_path" "$2" "$3" || patch_failed=yes; }
patch_file() {
  patch_target=$1 patch_path=$2 patch_failed=''
  @CALLS@
  [ -z "$patch_failed" ]
}
