## "missing_ufw_rules" prints the rules that ufw needs and does not have. A rule of the host's owner counts as well, and stays.
missing_ufw_rules() {
  added=$(ufw show added)
  while read -r rule; do
    echo "$added" | grep -q -e "^ufw $rule\$" -e "^ufw $rule comment " || echo "$rule"
  done <<'RULES'
allow @TCP@/tcp
allow @UDP@/udp
allow from @PODS@
route allow from @PODS@
route allow to @PODS@
RULES
}
