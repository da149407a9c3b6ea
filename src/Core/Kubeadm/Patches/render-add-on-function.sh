## "render_add_on KUBEADM NAME CONFIGURATION FOLDER" writes the objects that kubeadm creates for an add-on, without the API server. Each
## file is named for its target of patches, such as corednsservice.yaml.
. with-folder-function.sh
. phases-except-function.sh
render_add_on() {
  mkdir -p "$4" && grep -v '^  disabled: true' "$3" > "$4/.configuration" || return
  if ! "$1" init phase addon "$2" --print-manifest --config "$4/.configuration" > "$4/.objects" 2> "$4/.errors"; then
    # Before 1.25, kubeadm lacks this flag. Before 1.32, it refuses it together with --config.
    grep -q print-manifest "$4/.errors" || { cat "$4/.errors" >&2; return 1; }
    skipped=$(phases_except "$1" addon) || return
    if [ "$2" = coredns ]; then skipped=$skipped,addon/kube-proxy; else skipped=$skipped,addon/coredns; fi
    # A dry run leaves files in this directory. Older ones fail after the add-on, when they want to print the command for joins.
    mkdir -p "$4/.etc"
    with_folder "$4/.etc" /etc/kubernetes/ \
      "$1" init --dry-run --skip-phases "$skipped" --config "$4/.configuration" > "$4/.said" 2> "$4/.errors" ||
      grep -q '^.addons. Applied' "$4/.said" || { cat "$4/.errors" >&2; return 1; }
    awk '/^\[/ { attached = /Attached object/; print "---" } attached && sub(/^\t/, "")' "$4/.said" > "$4/.objects"
  fi
  awk -v prefix="$4/$(echo "$2" | tr -d -)" '
    function write() { if (kind) printf "%s", text > (prefix kind ".yaml"); kind = text = "" }
    /^---/ { write(); next }
    /^kind: / { kind = tolower($2) }
    !/^  resourceVersion:|^\[/ { text = text $0 "\n" }
    END { write() }' "$4/.objects"
}
