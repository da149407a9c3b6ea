folders='@FOLDERS@'
for folder in $folders; do [ -z "$(find -H "$folder" -mindepth 1 -maxdepth 1 2> /dev/null | head -n 1)" ] || echo "volumes $folder"; done
