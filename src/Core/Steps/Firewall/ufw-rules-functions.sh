## What ufw needs beside the list of members. Its commands cannot express DNAT or IPIP, and are too slow for hundreds of members.
wanted_ufw_rules() {
  cat <<'RULES'
allow @TCP@/tcp
allow @UDP@/udp
allow from @PODS@
route allow from @PODS@
RULES
}
## A rule of the host's owner counts as well, and stays.
missing_ufw_rules() {
  added=$(ufw show added)
  wanted_ufw_rules | while read -r rule; do
    echo "$added" | grep -q -e "^ufw $rule\$" -e "^ufw $rule comment " || echo "$rule"
  done
}
surplus_ufw_rules() {
  ufw show added | sed -n "s/^ufw \(.*\) comment 'clusterpanel'\$/\1/p" | grep -vxF -e "$(wanted_ufw_rules)" || :
}
## The owner's rules come first. Pod networks append rules that accept everything, so strangers are dropped before those.
## ufw itself forwards every ping.
ufw_chains() {
  cat <<'RULES'
# clusterpanel begin
*filter
:clusterpanel-input - [0:0]
:clusterpanel-forward - [0:0]
:clusterpanel-members - [0:0]
@INTERNAL@
-A clusterpanel-forward -s @PODS@ -j ACCEPT
-A clusterpanel-forward -m conntrack --ctstate DNAT -j ACCEPT
-A clusterpanel-forward -j clusterpanel-members
-A clusterpanel-forward -j DROP
-I ufw-after-input -j clusterpanel-input
-I ufw-after-forward -d @PODS@ -j clusterpanel-forward
-I ufw-before-forward -d @PODS@ -p icmp --icmp-type echo-request -j clusterpanel-forward
COMMIT
# clusterpanel end
RULES
}
