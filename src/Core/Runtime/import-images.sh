options=$(ctr images import --help 2>&1 || :)
ctr_import() {
  # The archive does not contain the images of all platforms that its index lists.
  case $options in *--platform*) set -- --platform linux/@ARCHITECTURE@ "$@" ;; esac
  # Otherwise ctr 2 draws a table of its progress, which floods the log.
  case $options in *--local*) set -- --local "$@" ;; esac
  ctr -n k8s.io images @IMPORT@ "$@" 2> import.errors || { cat import.errors >&2; return 1; }
}
import_archive() {
  if decompress "$1" | ctr_import -; then return; fi
  grep -q 'content digest .* not found' import.errors || exit 1
  # Before 1.6.10, ctr requires the images of every platform that the processor supports, such as arm on arm64. This replaces each list of
  # platforms in the index by the image of this platform. If an archive has two files with the same name, the last one counts.
  decompress "$1" > copy.tar
  tar -xf copy.tar index.json
  grep -o 'sha256:[0-9a-f]*' index.json | while read -r list; do
    image=$(tar -xOf copy.tar "blobs/sha256/${list#sha256:}" | tr -d '[:space:]' |
      sed 's/.*"manifests":\[{//; s/}\].*//; s/},{/\n/g' |
      grep '"architecture":"@ARCHITECTURE@"' | grep -m 1 '"os":"linux"') || continue
    sed -i "s|\"mediaType\":\"[^\"]*\",\"digest\":\"$list\",\"size\":[0-9]*|$image|g" index.json
  done
  tar -rf copy.tar index.json
  ctr_import copy.tar
}
trap 'rm -f copy.tar' EXIT
printf '%s\n' @NAMES@ >> @IMPORTED@
each_archive import_archive
