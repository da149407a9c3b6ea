awk '
  NR == FNR {
    sign = substr($0, 1, 1); text = substr($0, 2)
    if (sign == "@") { split($2, at, /[-,]/); line = at[2] + 0 }
    else if (sign == "+") added[line] = added[line] text "\n"
    else { expected[line] = text; if (sign == "-") gone[line] = 1; line++ }
    next
  }
  FNR in expected { if ($0 != expected[FNR]) { print "line " FNR " differs from the plan: " $0 | "cat >&2"; exit 1 } }
  { printf "%s", added[FNR]; if (!(FNR in gone)) print }
' - @FROM@ > @TO@.new <<'DIFF'
@DIFF@
DIFF
mv @TO@.new @TO@
