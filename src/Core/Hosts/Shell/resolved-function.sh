## "resolved NAME" prints the addresses that programs get for a name, in one line.
resolved() { getent ahosts "$1" 2>/dev/null | awk '{ print $1 }' | sort -u | tr '\n' ' ' | sed 's/ $//'; }
