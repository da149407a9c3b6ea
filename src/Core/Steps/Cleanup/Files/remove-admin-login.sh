# Root's kubeconfig can have the logins of other clusters too.
if is_copy_of_admin /root/.kube/config && [ ! -L /root/.kube/config ]; then rm /root/.kube/config; else set_admin_login /dev/null; fi
