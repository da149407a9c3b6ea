## "free_packages" prints "deb NAME" or "rpm NAME" for each package of Kubernetes' programs that an update of the system could replace.
. system-packages-functions.sh
free_packages() {
  for package in $(deb_packages); do dpkg --get-selections "$package" | grep -q 'hold$' || echo "deb $package"; done
  for package in $(rpm_packages); do grep -qsE "^exclude *=(.*[ ,])?$package([ ,]|$)" "$(dnf_file)" || echo "rpm $package"; done
}
