## "patch OBJECT" reads a merge patch.
patch() { @KUBECTL@ patch --type merge ${dry_run:+"$dry_run"} "$@" -p "$(cat)"; }
