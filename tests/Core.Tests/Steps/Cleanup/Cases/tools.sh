# shellcheck shell=bash
# The panel's copies of programs that a host lacks. The file imitates that of build/tools: each program prints /tmp/NAME.
private=/usr/local/lib/clusterpanel-tools
needs xz --version
mkdir -p /tmp/packed/{lib,programs,xtables}
touch /tmp/packed/{lib,programs,xtables}/file /tmp/iptables-{legacy,nft}-save
printf '#!/bin/sh\ncat "/tmp/${0##*/}"\n' > /tmp/packed/run
chmod +x /tmp/packed/run
printf '#!/bin/sh\nexec "$@"\n' > /tmp/unpacker
truncate -s 4MiB /tmp/unpacker
tar -C /tmp/packed -cJf - . | cat /tmp/unpacker - | gzip -1 > /tmp/tools.gz
rm -f /usr/sbin/{conntrack,ipvsadm,iptables}
program curl :
install_tools() { run claim-host.install-tools < /tmp/tools.gz; }
is_installed() { [ "$(run claim-host.tools)" = "$(uname -m) $(sha256sum < /tmp/tools.gz | cut -c 1-64)" ]; }

Tools_HostHasItsOwn_NeedsNone() {
  for name in conntrack iptables ipvsadm nft; do program $name :; done
  [ "$(run claim-host.tools)" = right ]
}

Tools_SomeAreMissing_OnlyTheseAreAddedUntilCleaning() {
  program systemctl 'case $* in show\ *containerd) echo Environment=A=1 PATH=/opt/own:/usr/bin ;; is-*) exit 3 ;; esac'
  not is_installed
  [ "$(install_tools)" = 'from the panel: conntrack iptables ipvsadm nft' ]
  is_installed
  gone $private/bin/{curl,tar}
  grep -x "Environment=\"PATH=/opt/own:/usr/bin:$private/bin\"" /usr/local/lib/systemd/system/containerd.service.d/*
  join
  clean
  [ -z "$(ls /usr/local/lib)" ]
}

Tools_CutOffOrDamaged_AreInstalledAgain() {
  install_tools
  head -c 1000 /tmp/tools.gz | not run claim-host.install-tools
  is_installed
  echo damaged > $private/lib/file
  not is_installed
  install_tools
  is_installed
}

Tools_Iptables_UsesTheBackEndOfTheHost() {
  back_end() { rm -rf $private; install_tools > /dev/null; cat $private/back-end; }
  program uname 'echo 6.1.0'
  [ "$(back_end)" = nft ]
  echo '-A INPUT -j ACCEPT' > /tmp/iptables-legacy-save
  [ "$(back_end)" = legacy ]
  : > /tmp/iptables-legacy-save
  program uname 'echo 3.10.0-1160.el7.x86_64'
  [ "$(back_end)" = legacy ]
  gone $private/bin/nft
  is_installed
}
