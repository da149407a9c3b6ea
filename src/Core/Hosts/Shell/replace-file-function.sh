## "replace_file FROM TO" copies a file in one step, also across a power loss. A link at TO stays. kubelet ignores hidden files.
replace_file() {
  mkdir -p "${2%/*}" && to=$(readlink -f "$2") && partial=${to%/*}/.clusterpanel.partial && cp -p "$1" "$partial" &&
    dd if=/dev/null of="$partial" conv=notrunc,fsync 2> /dev/null && mv -f "$partial" "$to"
}
