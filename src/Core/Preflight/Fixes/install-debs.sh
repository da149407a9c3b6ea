export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
apt-get -qq -o Acquire::http::Timeout=15 -o Acquire::Retries=0 update >/dev/null 2>&1 || :
set -- -y --no-install-recommends --no-remove -o DPkg::Lock::Timeout=120 -o DPkg::Options::=--force-confold install @PACKAGES@
# For the way back. The settings of an earlier installation stay.
apt-get -s "$@" 2>/dev/null | awk '$1 == "Inst" && $3 ~ /^[(]/ { print $2 }' | while read -r package; do
  if dpkg -s "$package" >/dev/null 2>&1; then echo "$package --remove"; else echo "$package --purge"; fi
done >> /var/lib/clusterpanel/added-for-@NAME@
## No output goes to the connection, whose end would kill dpkg.
said=$(apt-get "$@" 2>&1 >/dev/null 9>&-) || :
. commands-installed.sh
