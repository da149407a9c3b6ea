file=@FILE@
umask 077
rm -f "$file"
xargs @EXPORT@ > /dev/null || { rm -f "$file"; exit 1; }
