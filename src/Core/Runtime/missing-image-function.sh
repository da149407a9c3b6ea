## "missing" prints the first of the images that containerd lacks, among them its pause image.
. sandbox-image-function.sh
missing() {
  have=$(ctr -n k8s.io images ls -q)
  for i in @IMAGES@ $(sandbox); do
    echo "$have" | grep -qxF "$i" || { echo "$i"; break; }
  done
}
