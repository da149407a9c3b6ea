## Lists the copies of etcd's data in /var/lib and in the data directory as set aside.
for parent in /var/lib $(cat /var/lib/clusterpanel/data-directory 2> /dev/null); do
  for copy in "$parent"/etcd-before-re*-2*; do [ ! -d "$copy" ] || report_kept aside "$copy"; done
done
