. environment.sh
. pods-function.sh
all=$(pods --field-selector spec.nodeName=@NODE@) || exit 1
printf '%s\n' "$all" | awk -F '|' -v OFS='|' '
  NF && $3 != "stays" { print "pod " $1, $2, $3, $4, $5 }
  ($3 == "running" || $3 == "alone") && $8 != "" { print "empty-dir " $1, $5 }'
