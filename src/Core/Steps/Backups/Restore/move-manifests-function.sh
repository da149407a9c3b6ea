## "move_manifests FROM TO" moves the manifests of the static pods $parts. During a restore, they wait in the folder $aside.
## Sets: $aside $parts
aside=/var/lib/clusterpanel/restore
parts='kube-apiserver kube-controller-manager kube-scheduler etcd'
move_manifests() { # FROM TO
  mkdir -p "$2"
  for part in $parts; do [ ! -e "$1/$part.yaml" ] || mv -f "$1/$part.yaml" "$2/"; done
  sync
}
