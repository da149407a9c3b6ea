umask 077
mkdir -p /var/lib/clusterpanel/certificates
kept=/var/lib/clusterpanel/certificates/$(date -u +%Y%m%d-%H%M%S)
mkdir -p "$kept"
cp -Rp /etc/kubernetes/pki "$kept"/
for f in /etc/kubernetes/*.conf; do cp -p "$f" "$kept"/; done
find /var/lib/clusterpanel/certificates -mindepth 1 -maxdepth 1 | sort -r | tail -n +4 |
  while read -r old; do rm -rf "$old"; done
echo "The previous certificates are kept in $kept."
