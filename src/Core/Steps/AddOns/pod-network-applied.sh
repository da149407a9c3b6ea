@KUBECTL@ get -f @MANIFEST@ >/dev/null && echo applied
