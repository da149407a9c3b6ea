read -r path
@KUBECTL@ get --raw "$path"
