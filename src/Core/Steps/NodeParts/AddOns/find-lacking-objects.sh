## Prints "lacks ADD-ON create|grant KIND [NAMESPACE/]NAME".
. environment.sh
. add-on-objects-functions.sh
. lacking-objects-functions.sh
names='@NAMES@'
for name in $names; do
  manifest=$(manifest_of "$name")
  objects=$(lacking) || exit 1
  printf '%s\n' "$objects" | sed -n "s/^[0-9]* \(.\)/lacks $name \1/p"
done
