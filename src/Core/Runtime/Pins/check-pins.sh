@UNPINNED@ | sed 's/$/ @NOT_PINNED@/' | grep -m 1 . && exit 0
