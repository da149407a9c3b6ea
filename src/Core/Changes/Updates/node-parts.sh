## Prints "PART VERSION" for the programs of a node, with "own" after those that the panel has not installed.
. environment.sh
. as-left-functions.sh
. part-version-functions.sh
for part in @PARTS@; do
  own=$(program_of "$part") whose=
  is_ours "${own:-/usr/bin/$part}" || whose=own
  [ -e "$own" ] || own=$(command -v "$part") || continue
  version=$(version_of "$own")
  echo "$part ${version:-?} $whose"
done
sed -n 's/^ *image: .*:\([-.A-Za-z0-9]*\)["'\'']*$/etcd \1/p' /etc/kubernetes/manifests/etcd.yaml 2> /dev/null | head -n 1
