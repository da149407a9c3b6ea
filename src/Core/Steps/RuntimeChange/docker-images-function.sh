## "images_to_copy" prints Docker's images that containerd lacks. "docker save" loses the digests of those without a tag.
images_to_copy() {
  grep -qs -e '--network-plugin=cni' /var/lib/kubelet/kubeadm-flags.env || return 0
  in_docker=$(@DOCKER_IMAGES@) && in_containerd=$(@CONTAINERD_IMAGES@) || exit 1
  printf '%s\n' "$in_containerd" "" "$in_docker" | awk '
    !NF { of_docker = 1; next }
    !of_docker { has[$0]; next }
    /<none>/ { next }
    {
      full = index($0, "/") ? $0 : "library/" $0
      if (full !~ /^(localhost|[^\/]*[.:][^\/]*)\//) full = "docker.io/" full
      if (!(full in has)) print
    }'
}
