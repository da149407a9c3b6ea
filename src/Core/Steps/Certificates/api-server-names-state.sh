names=$(@READ@)
missing=$(printf '%s\n' @WANTED@ | grep -vxF -e "$names" | head -n 1)
[ -z "$missing" ] || { echo "$missing is missing"; exit 0; }
left=$(printf '%s\n' @GONE@ | grep -xF -e "$names" | head -n 1)
[ -z "$left" ] || { echo "$left is still there"; exit 0; }
echo right
