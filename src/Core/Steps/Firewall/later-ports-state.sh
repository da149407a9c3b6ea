## A node can get these ports after it has joined.
## $on lists the firewalls that are on.
## Reads: $on
case $on in
  *firewalld*)
    while read -r line; do
      grep -qsF "$line" /etc/firewalld/services/clusterpanel.xml || { echo "firewalld lacks $line"; exit 0; }
    done <<'XML'
@SERVICE@
XML
esac
