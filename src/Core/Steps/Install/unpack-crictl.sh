if ! command -v crictl >/dev/null 2>&1; then
  tar -xzOf @RUNTIME_ARCHIVE@ \
    --wildcards '*usr/local/bin/crictl' > @BIN@/.crictl ||
    { echo "the panel needs crictl, which neither this host nor the package has: install it" >&2; exit 1; }
  mv -f @BIN@/.crictl @BIN@/crictl
fi
