## Sets: $whose
. environment.sh
command -v @PROGRAM@ >/dev/null 2>&1 || { echo absent; exit 0; }
whose=foreign
[ ! -e @MARK@ ] || whose=ours
@JUDGE@
echo right
