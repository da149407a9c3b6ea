# Undoes the fixes of the preflight checks from before the deployment.
for f in /var/lib/clusterpanel/fixes/*; do
  if [ -f "$f" ] && sh "$f"; then rm -f "$f"; fi
done
