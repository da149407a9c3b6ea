while IFS= read -r folder; do mkdir -p "$folder"; done
