kube_system() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s -n kube-system "$@"; }
version=$(kube_system get configmap kubeadm-config -o 'jsonpath={.metadata.resourceVersion}')
configuration=$(kube_system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
# Changes only the list. The patch needs the text as a JSON string, and its resourceVersion prevents that it overwrites newer changes.
patch=$(printf '%s\n' "$configuration" | awk -v wanted='@WANTED@' -v gone='@GONE@' '
  function put(line) { gsub(/["\\]/, "\\\\&", line); printf "%s\\n", line }
  function list(   i) {
    if (done) return
    put("  certSANs:")
    for (i = 1; i <= kept; i++) put("  - \"" names[i] "\"")
    for (i = 1; i <= n; i++) if (!(w[i] in there)) put("  - \"" w[i] "\"")
    done = 1
  }
  BEGIN { n = split(wanted, w, " "); m = split(gone, g, " "); for (i = 1; i <= m; i++) drop[g[i]] = 1 }
  /^apiServer:/ { inside = 1; put("apiServer:"); next }
  inside && /^  certSANs:/ { sans = 1; next }
  inside && sans && /^ *- / {
    name = $2; gsub(/["\047]/, "", name)
    if (!(name in drop)) { names[++kept] = name; there[name] = 1 }
    next
  }
  sans { list(); sans = 0 }
  inside && /^[^ ]/ { list(); inside = 0 }
  { put($0) }
  END { if (inside) list() }')
case "$patch" in *certSANs*) ;; *) echo "kubeadm's ConfigMap has no configuration of the API server" >&2; exit 1 ;; esac
kube_system patch configmap kubeadm-config --type merge \
  -p "{\"metadata\":{\"resourceVersion\":\"$version\"},\"data\":{\"ClusterConfiguration\":\"$patch\"} }"
