rm -rf @FOLDER@.new
mkdir -p @FOLDER@.new
tar -xzf @ARCHIVE@ -C @FOLDER@.new --no-same-owner
for f in bin/kubeadm bin/kubelet bin/kubectl images/images.tar; do
  [ -e @FOLDER@.new/kube/$f ] || { echo "the package lacks kube/$f" >&2; exit 1; }
done
# Downloaded programs are not executable, and an upgrade runs them from here.
chmod -R u+x @FOLDER@.new/kube/bin
echo @SHA256@ > @FOLDER@.new/unpacked
rm -rf @FOLDER@
mv @FOLDER@.new @FOLDER@
rm -f @ARCHIVE@
