read -r binding
config=$(umask 077 && mktemp)
trap 'rm -f "$config"' EXIT
cat > "$config"
printf '%s\n' "$binding" | kubectl --kubeconfig "$config" --request-timeout=20s auth reconcile -f -
