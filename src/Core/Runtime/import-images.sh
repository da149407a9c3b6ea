. sandbox-image-function.sh
# After each image, containerd 2 prints a table of all images that it has imported. This prints their number instead, on a single line.
show_progress() {
  saved=0 changing=
  while IFS= read -r line || [ "$line" ]; do
    case $line in
      *elapsed:*total:*) printf '%s imported\r' "$saved"; saved=0 changing=yes ;;
      *[[:blank:]]saved*[[:blank:]]) saved=$((saved + 1)) ;;
      application/vnd.* | *[[:blank:]]) ;;
      *)
        [ -z "$changing" ] || echo
        changing=
        printf '%s\n' "$line" ;;
    esac
  done
  [ -z "$changing" ] || echo
}
import_archive() {
  {
    failed=0
    ctr -n k8s.io images @IMPORT@ "$@" @ARCHIVE@ 2> import.errors || failed=$?
    echo "$failed" > import.code
  } | show_progress
  code=
  read -r code < import.code || :
  [ "$code" = 0 ] || cat import.errors >&2
  return "${code:-1}"
}
# The archive does not contain the images of all platforms that its index lists.
set --
if ctr images import --help 2>&1 | grep -q -e '--platform'; then set -- --platform linux/@ARCHITECTURE@; fi
if ! import_archive "$@"; then
  grep -q 'content digest .* not found' import.errors || exit 1
  # Before 1.6.10, ctr requires the images of every platform that the processor supports, such as arm on arm64. This replaces each list of
  # platforms in the index by the image of this platform. If an archive has two files with the same name, the last one counts.
  tar -xf @ARCHIVE@ index.json
  grep -o 'sha256:[0-9a-f]*' index.json | while read -r list; do
    image=$(tar -xOf @ARCHIVE@ "blobs/sha256/${list#sha256:}" | tr -d '[:space:]' |
      sed 's/.*"manifests":\[{//; s/}\].*//; s/},{/\n/g' |
      grep '"architecture":"@ARCHITECTURE@"' | grep -m 1 '"os":"linux"') || continue
    sed -i "s|\"mediaType\":\"[^\"]*\",\"digest\":\"$list\",\"size\":[0-9]*|$image|g" index.json
  done
  tar -rf @ARCHIVE@ index.json
  import_archive "$@"
fi
# The configuration of an existing containerd can name a pause image that the host cannot download.
pause=$(sandbox)
if [ "$pause" ] && ! ctr -n k8s.io images ls -q | grep -qxF "$pause"; then
  ctr -n k8s.io images tag @PAUSE@ "$pause"
fi
