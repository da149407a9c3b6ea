@REWRITE@
configuration=$(@READ@ 'jsonpath={.data.ClusterConfiguration}') || exit 1
if [ "$(printf '%s\n' "$configuration" | rewrite)" = "$configuration" ]; then
  echo right
else
  echo "it has another quota"
fi
