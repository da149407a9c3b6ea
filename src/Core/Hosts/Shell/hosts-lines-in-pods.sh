for f in /var/lib/kubelet/pods/*/etc-hosts; do
  if grep -q '[[:space:]]@NAME@$' "$f" 2>/dev/null; then
    lines=$(sed 's/^[0-9][^[:space:]]*\([[:space:]]\{1,\}@NAME@\)$/@ADDRESS@\1/' "$f")
    [ "$lines" != "$(cat "$f")" ] || continue
    printf '%s\n' "$lines" > "$f"
    echo "changed $f"
  fi
done
