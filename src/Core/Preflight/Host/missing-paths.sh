for path in @PATHS@; do
  [ -e "$path" ] || printf '%s\n' "$path"
done
