## "reads_settings" fails unless the containerd in PATH can use the file $settings. check_containerd must run first.
## Reads: $number $settings
reads_settings() {
  containerd config dump > /dev/null || return
  # containerd 2 still starts with these runtimes, but can run no pod.
  [ "${number:-0}" -lt 2000 ] || ! grep -E '^ *runtime_type *=.*io.containerd.(runc.v1|runtime.v1.linux)' "$settings" >&2
}
