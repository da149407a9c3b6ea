## "runnable PROGRAM" prints that path, or the one of the same name in /usr/bin if the program cannot be run.
# Hosts can mount /var noexec. A new node has the same programs in /usr/bin, and a check prevents an upgrade.
runnable() { if [ -x "$1" ]; then echo "$1"; else echo "/usr/bin/${1##*/}"; fi; }
