## "set_aside NAMES HOSTS" prints a hosts file. A line that gives one of the cluster's names another address is set aside: "#clusterpanel# "
## precedes it, and a copy after it keeps its other names. NAMES has lines "ADDRESS NAME", the node's own name first. Distributions have
## that name at a loopback address, too, and owners at an IPv6 address. Lines with those addresses do no harm and stay.
set_aside() {
  awk '
    FNR == 1 { file++ }
    file == 1 {
      address[tolower($2)] = $1
      if (FNR == 1) { own = tolower($2) }
      next
    }
    {
      text = $0
      sub(/#.*/, "", text)
      gsub(/\r/, " ", text)
      words = split(text, word, " ")
      found = 0
      rest = ""
      for (i = 2; i <= words; i++) {
        name = tolower(word[i])
        if ((name in address) && word[1] != address[name] && !(name == own && word[1] ~ /^127[.]|:/)) { found = 1 }
        else { rest = rest " " word[i] }
      }
      if (!found) { print; next }
      print "#clusterpanel# " $0
      if (rest != "") { print word[1] rest " #clusterpanel#" }
    }' "$1" "$2"
}
