while read -r guard; do
  case "$guard" in
    firewalld) systemctl enable -q --now firewalld ;;
    firewalld*) systemctl enable -q firewalld ;;
    ufw) ufw --force enable >/dev/null ;;
    SELinux) sed -i 's/^SELINUX=permissive/SELINUX=enforcing/' /etc/selinux/config; setenforce 1 ;;
    SELinux*) sed -i 's/^SELINUX=permissive/SELINUX=enforcing/' /etc/selinux/config ;;
  esac || :
done
