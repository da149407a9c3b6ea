if [ -e @BIN@/@TOOL@ ]; then
  chmod 755 @BIN@/@TOOL@
  said=$(@BIN@/@TOOL@ --version 2>&1) || {
    @TOOL@ --version >/dev/null 2>&1 || {
      echo "the package's @TOOL@ does not run on this host ($said): install the distribution's, which brings its libraries" >&2
      exit 1
    }
    rm -f @BIN@/@TOOL@
  }
fi
