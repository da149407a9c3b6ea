## Empties /var/lib/clusterpanel-owner-files: deletes the panel's files there, and sets the rest aside.
# An abandoned rebuild of version 1.0 has left the owner's files there, and copies of the cluster's key for Secrets.
delete /var/lib/clusterpanel-owner-files/etc/kubernetes/clusterpanel
rmdir /var/lib/clusterpanel-owner-files 2> /dev/null || put_aside /var/lib/clusterpanel-owner-files
