## "firewalls" prints one name in each line, after $guard_key if that is set. It starts a program only if that can say something.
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
