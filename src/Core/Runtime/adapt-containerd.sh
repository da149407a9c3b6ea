## Writes the settings from $file to $file.new, as kubelet needs them. Needs cgroup-driver-function.sh.
## Reads: $file
# Docker's package disables the plugin for kubelet. containerd prints only the settings of enabled plugins.
: > "${file:?}.new"
if [ -e "$file" ]; then
  # With owner and mode, because the file can contain the passwords of registries.
  cp -p "$file" "$file.new"
  # The panel's logins would lose the marks by which cleaning finds them. A later step writes them again.
  sed -e '/^# clusterpanel begin/,/^# clusterpanel end/d' \
    -e '/^ *disabled_plugins *=/s/["'\''][^"'\'']*cri["'\''],\{0,1\} *//' "$file" > "$file.new"
fi
# From a file of version 2, 2.0.0 to 2.0.5 dump defaults instead of that plugin's settings (containerd#11747). "migrate" prints the same
# with them, but in later versions only what the file sets.
command=dump
case $(containerd --version 2>/dev/null) in *" 2.0."[0-5][!0-9]* | *" v2.0."[0-5][!0-9]*) command=migrate ;; esac
settings=$(containerd --config "$file.new" config "$command")
# It lists the files that it has read as imports. Their settings are in its output, and without a listed file, containerd does not start.
# The image verifiers keep their bin_dir: containerd runs every program in it before a pull.
printf '%s\n' "$settings" | sed \
  -e 's/^imports = .*/imports = []/' \
  -e '/^ *\[.*image-verifier/,/^ *\[/!s#^\( *bin_dir = \)["'\'']/.*#\1"/opt/cni/bin"#' \
  -e 's#^\( *bin_dirs = \).*#\1["/opt/cni/bin"]#' \
  -e 's/^\( *enable_selinux = \).*/\1false/' | with_cgroup_driver > "$file.new"
