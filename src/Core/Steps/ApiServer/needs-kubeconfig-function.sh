## The panel replaces root's kubeconfig only once, when the record keeps the previous one. Later, it can have further logins.
needs_kubeconfig() {
  [ -s /root/.kube/config ] || return 0
  record=/var/lib/clusterpanel/before file=/root/.kube/config
  [ ! -e $record/found ] && { ! grep -qsx $file $record/kept || cmp -s $file $record/files$file; }
}
