# shellcheck shell=bash
# Sourced by build/tools. Debian's build of keepalived loads 43 libraries, among them Perl, so this compiles its source with VRRP only.
# With musl, the program needs nothing of the host, not even to look up a user.

# build_keepalived MACHINE SOURCE ROOT WORK: writes WORK/keepalived/keepalived. ROOT has the folders linux-libc-dev and musl-dev.
build_keepalived() (
  local machine=$1 headers=$3/linux-libc-dev/usr/include musl=$3/musl-dev/usr
  cp -a "$2" "$4"
  cd "$4" || exit
  # No library of this machine may be found.
  PKG_CONFIG_LIBDIR=/nonexistent CC=$machine-linux-gnu-gcc LDFLAGS="-static -s -B$musl/lib/$machine-linux-musl" \
    CPPFLAGS="-nostdinc -isystem $musl/include/$machine-linux-musl -isystem $headers -isystem $headers/$machine-linux-gnu" \
    ./configure --host="$machine-linux-musl" --with-init=SYSV --disable-dependency-tracking \
    --disable-{lvs,vrrp-auth,vmac,routes,linkbeat,iptables,nftables,track-process,systemd} &> log &&
    make -j "$(nproc)" -C lib &>> log && make -j "$(nproc)" -C keepalived &>> log || { tail -n 30 log >&2; exit 1; }
)
