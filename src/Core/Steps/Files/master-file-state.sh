. environment.sh
read -r wanted path
[ -e "$path" ] || [ -L "$path" ] || { echo missing; exit; }
[ -f "$path" ] || { echo foreign; exit; }
found=$(sha256sum < "$path" | cut -c 1-64)
if [ "$found" = "$wanted" ]; then
  echo right
elif echo "$found $path" | grep -qsxFf /var/lib/clusterpanel/settings/written; then
  echo outdated
else
  echo foreign
fi
