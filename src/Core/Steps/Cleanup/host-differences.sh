. environment.sh
. delete-functions.sh
. state-function.sh
for t in @TREES@; do
  # A dead server would not answer.
  [ -z "$(mounts_at "$t/")" ] || continue
  grep -E "^$t(/|$)" /var/lib/clusterpanel/before/trees 2>/dev/null | while IFS= read -r f; do
    if [ ! -e "$f" ] && [ ! -L "$f" ]; then echo "gone: $f"; fi
  done
done | head -n 20
# Nobody knows the state of an adopted host before Kubernetes.
[ ! -e /var/lib/clusterpanel/before/found ] || exit 0
state 2>/dev/null | sort > /var/lib/clusterpanel/state.now
diff /var/lib/clusterpanel/before/state /var/lib/clusterpanel/state.now | sed -n 's/^< /gone: /p; s/^> /new: /p' | head -n 40
