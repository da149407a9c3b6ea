manager=rpm
can_remove() { rpm --erase --test "$1"; }
. remove-added-packages.sh
