## "kubelet_accepts PROGRAM FLAG…" also sets $said and $code to kubelet's output and exit code.
## Sets: $code $said
kubelet_accepts() {
  code=0
  # kubelet checks its flags and feature gates, and then ends, because this file cannot exist.
  said=$(timeout -k 5 45 "$@" --config=/dev/null/none < /dev/null 2>&1) || code=$?
  case $said in *'open /dev/null/none'*) return 0 ;; esac
  # With a flag such as --version, it ends without an error.
  return $((code ? code : 1))
}
