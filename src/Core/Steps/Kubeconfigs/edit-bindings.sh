while read -r path binding; do
  if [ "$binding" ]; then
    printf '%s\n' "$binding" | @KUBECTL@ replace --validate=false --raw "$path" -f - > /dev/null
    echo "changed $path"
  else
    @KUBECTL@ delete --raw "$path" < /dev/null > /dev/null
    echo "deleted $path"
  fi
done
