. leaked-addresses-function.sh
# A new pod gets its address before the runtime lists its sandbox.
files=$(leaked_addresses 30)
printf %s "$files" | tr '\n' '\0' | xargs -0 rm -f
echo "Freed $(echo "$files" | grep -c .) addresses."
