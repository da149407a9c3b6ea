## "guards" prints the firewalls and SELinux, as "firewalls" does.
## Reads: $guard_key
. firewalls-function.sh
guards() {
  firewalls
  if command -v getenforce >/dev/null 2>&1 && [ "$(getenforce 2>/dev/null)" = Enforcing ]; then echo "${guard_key:-}SELinux"
  elif [ -e /etc/selinux/config ] && grep -qs '^SELINUX=enforcing' /etc/selinux/config; then echo "${guard_key:-}SELinux at boot"; fi
}
