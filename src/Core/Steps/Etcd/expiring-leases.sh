. own-lease-function.sh
for name in kube-controller-manager kube-scheduler; do
  # A leader renews its Lease every two seconds.
  if own_lease "$name" && [ "$age" -gt 4 ] && [ "$age" -le "$duration" ]; then
    echo "the Lease of $name was last renewed at $renewed"
    exit 1
  fi
done
