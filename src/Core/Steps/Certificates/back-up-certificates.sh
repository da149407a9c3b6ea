umask 077
mkdir -p /var/lib/clusterpanel/certificates
kept=/var/lib/clusterpanel/certificates/$(date -u +%Y%m%d-%H%M%S)
mkdir -p "$kept"
cp -Rp /etc/kubernetes/pki "$kept"/
for f in /etc/kubernetes/*.conf; do cp -p "$f" "$kept"/; done
. delete-functions.sh
set -- /var/lib/clusterpanel/certificates/????????-??????
while [ $# -gt 3 ]; do delete "$1"; shift; done
echo "The previous certificates are kept in $kept."
