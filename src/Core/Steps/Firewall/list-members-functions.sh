## Writes the list of firewall-members-functions.sh. Neither firewall is reloaded, which could disturb the rules of kube-proxy.
## Reads: $ipset $rules
write_ipset() {
  keep "$ipset"
  mkdir -p "${ipset%/*}"
  ipset_text > "$ipset"
}
load_ipset() {
  list=$(mktemp)
  loaded=$(loaded_entries)
  entries | grep -vxF -e "${loaded:--}" > "$list" || :
  [ ! -s "$list" ] || firewall-cmd -q --ipset=clusterpanel --add-entries-from-file="$list"
  echo "$loaded" | grep -vxF -e "$(entries)" -e '' > "$list" || :
  [ ! -s "$list" ] || firewall-cmd -q --ipset=clusterpanel --remove-entries-from-file="$list"
  rm -f "$list"
}
## "replace_rules COMMAND" gives the file the command's output. With half of that file, ufw would not start.
replace_rules() {
  target=$(readlink -f "$rules")
  cp -p "$target" "$target.clusterpanel"
  "$@" > "$target.clusterpanel"
  mv -f "$target.clusterpanel" "$target"
}
own_rules() { sed -n '/^# clusterpanel begin/,/^# clusterpanel end/p' "$rules"; }
load_rules() {
  # This fills the panel's own chains anew, in one step. The rules that lead to them must not be doubled.
  own_rules | grep -v '^-I ufw-' | iptables-restore --noflush
  own_rules | sed -n 's/^-I \(ufw-\)/\1/p' | while read -r rule; do
    # shellcheck disable=SC2086 # the words of the rule
    iptables -w -C $rule 2> /dev/null || iptables -w -I $rule
  done
}
