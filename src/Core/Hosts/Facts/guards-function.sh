## "firewalls" and "guards" print one name in each line, after $guard_key if that is set. Both functions start a program only if it can say
## something.
## Reads: $guard_key
firewalls() {
  if command -v firewall-cmd >/dev/null 2>&1; then
    # A firewall that is off until the next boot has its own name, so that restoring it does not start it.
    if systemctl is-active -q firewalld 2>/dev/null; then echo "${guard_key:-}firewalld"
    elif systemctl is-enabled -q firewalld 2>/dev/null; then echo "${guard_key:-}firewalld at boot"; fi
  fi
  # ufw's unit runs on every Ubuntu, even if the firewall is off.
  if [ -e /etc/ufw/ufw.conf ] && grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf; then echo "${guard_key:-}ufw"; fi
}
guards() {
  firewalls
  if command -v getenforce >/dev/null 2>&1 && [ "$(getenforce 2>/dev/null)" = Enforcing ]; then echo "${guard_key:-}SELinux"
  elif [ -e /etc/selinux/config ] && grep -qs '^SELINUX=enforcing' /etc/selinux/config; then echo "${guard_key:-}SELinux at boot"; fi
}
