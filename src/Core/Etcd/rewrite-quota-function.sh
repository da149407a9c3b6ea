## "rewrite" copies kubeadm's ClusterConfiguration from standard input, with the new quota of etcd.
rewrite() {
  awk -v quota='"@QUOTA@"' '
    { line[++n] = $0 }
    /^apiVersion:/ { map = /v1beta[123]$/ }
    /^[^ ]/ { inside = /^etcd:/ }
    inside && /^  local:/ { sub(/ [{][}]$/, "", line[n]); here = n }
    inside && /^    extraArgs:/ { here = n; arguments = 1 }
    inside && /^ *quota-backend-bytes:/ { n-- }
    inside && /^ *- name: quota-backend-bytes$/ { n--; getline }
    END {
      for (i = 1; i <= n; i++) {
        print line[i]
        if (i != here) continue
        if (!arguments) print "    extraArgs:"
        if (map) print "      quota-backend-bytes: " quota
        else print "    - name: quota-backend-bytes\n      value: " quota
      }
    }'
}
