for folder in /var/lib/kubelet @DATA@; do
  ## A file system that does not count its inodes has none in all.
  room=$(timeout 4 stat -f -c '%f %d %c' "$folder")
  case $?:$room in
    124:*) echo "silent $folder" ;;
    '0:0 '* | 0:*' 0 '[1-9]*) echo "full $folder" ;;
    0:*) [ -w "$folder" ] && continue; echo "read-only $folder" ;;
    *) continue ;;
  esac
  break
done
