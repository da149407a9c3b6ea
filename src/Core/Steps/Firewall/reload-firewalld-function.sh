## "reload_firewalld" makes firewalld read its files. A reload closes what was only opened temporarily, such as the port of the SSH server,
## so this opens it again.
open_now() {
  firewall-cmd --list-all-zones | awk '
    /^[^ ]/ { zone = $1 }
    $1 == "services:" { for (i = 2; i <= NF; i++) if ($i != "clusterpanel") print "--zone=" zone, "--add-service=" $i }
    $1 == "ports:" { for (i = 2; i <= NF; i++) print "--zone=" zone, "--add-port=" $i }'
}
reload_firewalld() {
  open=$(open_now)
  firewall-cmd -q --reload
  still=$(open_now)
  echo "$open" | grep -vxF -e "${still:--}" | while read -r zone what; do
    [ -z "$zone" ] || firewall-cmd -q "$zone" "$what" || :
  done
}
