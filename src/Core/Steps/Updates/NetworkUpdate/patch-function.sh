## "patch OBJECT" reads a merge patch.
## If $dry_run has kubectl's flag for a dry run, nothing changes.
## Reads: $dry_run
patch() { @KUBECTL@ patch --type merge ${dry_run:+"$dry_run"} "$@" -p "$(cat)"; }
