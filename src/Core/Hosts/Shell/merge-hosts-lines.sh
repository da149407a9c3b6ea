## Brings the panel's lines from /etc/clusterpanel/hosts into /etc/hosts, and prints a line if that has changed the file.
. set-aside-function.sh
(
  flock 8
  [ -e /etc/hosts ] || : > /etc/hosts
  said=
  if [ "$(@READ@)" != "$(cat /etc/clusterpanel/hosts)" ]; then
    said="restored ClusterPanel's lines in /etc/hosts, which were changed or missing"
  elif [ "$(@OTHERS@)" != "$(@ORIGINAL@ | set_aside /etc/clusterpanel/hosts -)" ]; then
    said="set aside other lines in /etc/hosts that had other addresses for ClusterPanel's names"
  fi
  if [ "$said" ]; then
    # A link stays a link, and the file keeps its owner, mode and SELinux label.
    file=$(readlink -f /etc/hosts)
    cp -a "$file" "$file.clusterpanel"
    {
      @ORIGINAL@ | set_aside /etc/clusterpanel/hosts -
      echo '# clusterpanel begin: kept by ClusterPanel, do not edit'
      cat /etc/clusterpanel/hosts
      echo '# clusterpanel end'
    } > "$file.clusterpanel"
    # A bind-mounted hosts file can only be written in place.
    mv -f "$file.clusterpanel" "$file" 2>/dev/null || { cat "$file.clusterpanel" > "$file"; rm -f "$file.clusterpanel"; }
    echo "$said"
  fi
) 8< /etc/clusterpanel
