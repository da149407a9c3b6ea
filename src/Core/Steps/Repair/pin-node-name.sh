file=/var/lib/kubelet/kubeadm-flags.env
cp -p "$file" "$file.clusterpanel"
sed 's/^\(KUBELET_KUBEADM_ARGS=\)"*\([^"]*\)"*$/\1"\2 --hostname-override=@NODE@"/' "$file" > "$file.clusterpanel"
mv -f "$file.clusterpanel" "$file"
systemctl restart kubelet
