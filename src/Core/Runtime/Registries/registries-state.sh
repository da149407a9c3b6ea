## Reads: $differs
. environment.sh
refuse() { echo "$*"; exit 0; }
@FUNCTIONS@
configure
if [ "${differs:-}" ]; then echo differs; else echo right; fi
