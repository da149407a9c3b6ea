## "missing" prints the first of the images that Docker lacks.
missing() {
  for i in @IMAGES@; do
    docker image inspect "$i" >/dev/null 2>&1 || { echo "$i"; break; }
  done
}
