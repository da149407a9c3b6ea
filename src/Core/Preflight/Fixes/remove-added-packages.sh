## The includer defines "can_remove PACKAGE", and sets $manager to dpkg or rpm.
## Reads: $manager
# Removes the packages that the fix has added, except those that others need by now. Each round can free libraries for the next.
added=/var/lib/clusterpanel/added-for-@NAME@
while [ -e "$added" ]; do
  again=
  while read -r package option; do
    can_remove "$package" >/dev/null 2>&1 || continue
    "$manager" "$option" "$package" </dev/null || exit 1
    again=yes
  done < "$added"
  [ "$again" ] || rm -f "$added"
done
