{ [ ! -e /etc/kubernetes/pki/ca.crt ] || cmp -s @CA@ /etc/kubernetes/pki/ca.crt; }
