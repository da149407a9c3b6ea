for f in @PATHS@; do
  if [ -e "$f" ]; then echo "$f"; exit 0; fi
done
