. free-packages-function.sh
free_packages | while read -r kind package; do
  if [ "$kind" = deb ]; then
    echo "$package hold" | dpkg --set-selections
  elif grep -q '^exclude *=' "$(dnf_file)"; then
    sed -i "/^exclude *=/s/\$/ $package/" "$(dnf_file)"
  else
    sed -i "/^\[main\]/a exclude= $package" "$(dnf_file)"
  fi
  echo "$package is held"
done
