program=@PROGRAM@
if [ -x "$program" ]; then version=$("$program" --version 2>/dev/null); else version=$(cat "$program" 2>/dev/null); fi
if [ "$version" = @VERSION@ ]; then echo right; else uname -m; fi
