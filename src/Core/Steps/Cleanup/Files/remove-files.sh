## Removes the cluster's files, restores those that the panel has replaced, and lists what stays.
## Reads: $before
if [ -e /etc/systemd/system/clusterpanel-hosts.path ]; then
  systemctl disable -q --now clusterpanel-hosts.path clusterpanel-hosts.service || :
fi
trees='@TREES@'
. put-static-pods-aside.sh
. earlier-owner-files.sh
. remove-setting-files.sh
. remove-empty-folders.sh
@REMOVE_RUNTIMES@
if [ -e /etc/systemd/system/clusterpanel-data.service ]; then systemctl disable -q --now clusterpanel-data || :; fi
lasting_paths delete
. remove-system-packages.sh
. restore-files.sh
. leave-data-directory.sh
listed made | sort -ru | while IFS= read -r d; do rmdir "$d" 2>/dev/null || :; done
stays() { case ${1##*/} in clusterpanel-kept | lost+found) ;; *) report_kept stays "$1" ;; esac; }
for t in $trees; do
  existed "$t" || rmdir "$t" 2> /dev/null || :
  # A fix of preflight has moved the owner's containerd away, and brings it back.
  if [ -e "$t.before-clusterpanel" ]; then put_aside "$t"; fi
done
for t in $trees; do
  case $t in
    # A panel on this host and other CNI networks have their files there.
    /etc/clusterpanel | /var/lib/cni | /opt/cni/bin | /etc/cni/net.d) ;;
    # Older folders there belong to another etcd or runtime, which still writes to them.
    /var/lib/etcd | /var/lib/containerd | /var/lib/docker)
      [ -L "$t" ] || for path in "$t"/*; do existed "$path" || if_new stays "$path"; done ;;
    *) [ -L "$t" ] || each_in "$t" if_new stays ;;
  esac
done
. report-etcd-copies.sh
# Programs such as containerd restrict the access to their directories.
listed modes | while read -r mode owner t; do
  case $(stat -L -c '%a %u:%g' "$t" 2> /dev/null) in 7[015][015]' 0:0') chmod "$mode" "$t" || :; chown "$owner" "$t" || : ;; esac
done
# Undoing a fix can bring the owner's runtime back to the same paths. Another attempt must not take it for the panel's.
for f in /usr/bin/containerd /usr/local/bin/containerd /etc/containerd; do
  [ ! -e $f.before-clusterpanel ] || [ ! -e "$before/kept" ] || sed -i "\#^$f\(/\|\$\)#d" "$before/kept"
done
delete "$before/images" /var/lib/clusterpanel/installed
