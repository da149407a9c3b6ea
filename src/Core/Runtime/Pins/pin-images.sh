@UNPINNED@ | set_pins pinned
