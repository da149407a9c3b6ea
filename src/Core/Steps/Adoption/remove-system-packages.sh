## Removes the system's packages of Kubernetes from an adopted node.
## Reads: $before
. system-packages-functions.sh
# The programs of an adopted node can belong to packages, which would still count as installed without them.
if [ -e "$before/found" ]; then
  deb_packages | xargs -r dpkg --remove --force-hold || echo "dpkg could not remove Kubernetes' packages" >&2
  for package in $(rpm_packages); do sed -i "/^exclude *=/s/ $package\( \|\$\)/\1/; /^exclude=\$/d" "$(dnf_file)"; done
  rpm_packages | xargs -r rpm -e || echo "rpm could not remove Kubernetes' packages" >&2
fi
