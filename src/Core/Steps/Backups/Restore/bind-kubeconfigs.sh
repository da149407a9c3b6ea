read -r others
valid=$(cat)
@KUBECTL@ delete clusterrolebindings -l "$others"
[ -z "$valid" ] || printf '%s\n' "$valid" | @KUBECTL@ apply --validate=false -f -
