## "manifest_of NAME" prints the path of the newest copy.
# shellcheck disable=SC2012 # the panel has checked the names
manifest_of() { ls -t /var/lib/clusterpanel/package/*/kube/addons/"$1".yaml 2> /dev/null | head -n 1; }
## "objects_of MANIFEST" prints API version, kind, name and namespace of its workloads, and of what they need to serve. kubectl would
## take most of a second for the CRDs beside them.
objects_of() {
  awk '
    function end() {
      if (kind ~ /^(Deployment|DaemonSet|StatefulSet|Service|ServiceAccount|(Cluster)?Role(Binding)?|APIService|IngressClass)$/ && name)
        print api, kind, name, namespace
      kind = name = namespace = ""
    }
    /^---/ { end() }
    /^[^ #]/ { top = $1 }
    /^apiVersion:/ { api = $2 }
    /^kind:/ { kind = $2 }
    top == "metadata:" && /^  name:/ { name = $2 }
    top == "metadata:" && /^  namespace:/ { namespace = $2 }
    END { end() }' "$1" | tr -d "\"'\r"
}
