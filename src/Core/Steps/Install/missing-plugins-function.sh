## "missing_plugins" prints the CNI plugins of the runtime's archive that the host lacks.
# An existing container runtime may have no CNI plugins, because "sealos clean" deletes them, for example.
missing_plugins() {
  # Pod networks use these plugins, and older versions of Flannel also flannel.
  (cd /opt/cni/bin && ls bridge flannel host-local loopback portmap) >/dev/null 2>&1 && return
  # To list the archive, tar must decompress all of it. If containerd was installed from it, the list exists.
  { cat @RUNTIME_ARCHIVE@.txt || tar -tzf @RUNTIME_ARCHIVE@; } 2>/dev/null | grep '^[./]*opt/cni/bin/[^/]' | while read -r plugin; do
    [ -e "/opt/cni/bin/${plugin##*/}" ] || echo "$plugin"
  done
}
