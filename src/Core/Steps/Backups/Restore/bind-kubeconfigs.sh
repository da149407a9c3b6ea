read -r others
valid=$(cat)
@KUBECTL@ delete clusterrolebindings -l "$others"
of_cluster=$(printf '%s\n' "$valid" | grep '^{') || :
[ -z "$of_cluster" ] || printf '%s\n' "$of_cluster" | @KUBECTL@ apply --validate=false -f -
# The restored data can be older than a namespace, or than its Pod Security, without which "edit" allows privileged pods.
label=pod-security.kubernetes.io/enforce
printf '%s\n' "$valid" | sed '/^{/d; /^$/d' | while read -r space role binding; do
  found=$(@KUBECTL@ get namespace "$space" --ignore-not-found -o name)
  [ "$found" ] || continue
  [ "$role" != edit ] || @KUBECTL@ label namespaces --field-selector "metadata.name=$space" -l "$label notin (baseline,restricted)" \
    --overwrite $label=baseline
  printf '%s\n' "$binding" | @KUBECTL@ apply --validate=false -f -
done
