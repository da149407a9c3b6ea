read -r path
cat -- "$path"
