## Fails if a program is still missing after its installation, and quotes $said, the output of the package manager.
## The package manager's exit code does not count, because it can also report a repository that was not needed.
## Reads: $said
set -- @COMMANDS@
for name; do
  if command -v "$name" >/dev/null; then continue; fi
  why=$(printf %s "${said:-its package seems damaged}" | tail -n 2 | tr '\n' ' ')
  echo "$name is still missing ($why). Check this host's repositories, or install it yourself." >&2
  exit 1
done
