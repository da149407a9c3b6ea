## "section NAME" prints its input as one line, so that no file can pass for another.
. environment.sh
section() { printf '%s ' "$1"; base64 | tr -d '\n'; echo; }
