command -v @PROGRAM@ >/dev/null 2>&1 || trees="$trees @TREES@"
