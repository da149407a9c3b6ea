for d in /var/lib/clusterpanel/run/@PREFIX@*; do
  if [ -e "$d/boot" ]; then echo "${d##*/}"; fi
done
