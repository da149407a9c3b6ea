# shellcheck shell=bash
names=(plain 'a b' '[store 1]' $'line\n' $'\n' $'tab\t1' $'cr\r' '*' '?' -rf ' ' '\040' 'back\'
  "it's" '"' '$(x)' '%s' ... .hidden é $'\xff' srv)

grow() { # FOLDER DEPTH
  local count path
  for ((count = RANDOM % 3 + 1; count > 0; count--)); do
    path=$1/${names[RANDOM % ${#names[@]}]}
    if [ -e "$path" ] || [ -L "$path" ]; then continue; fi
    case $((RANDOM % 9)) in
      0) put "$path/srv/pv/data" ;;
      1) ln -s /srv/pv "$path" ;;
      2) ln -s /srv/pv/data "$path" ;;
      3) mkdir "$path"; mount --bind /srv/pv "$path" ;;
      4) mkdir "$path"; mount --bind /srv/pv "$path"; mount --bind /srv/disk "$path" ;;
      5) touch "$path"; mount --bind /srv/pv/data "$path" ;;
      *) mkdir "$path"; [ "$2" = 0 ] || grow "$path" $(($2 - 1)) ;;
    esac
  done
}
outside() { tar -C /srv --sort=name -cf - pv disk | sha256sum; }

clean_random_trees() { # SEED
  RANDOM=$1
  mkdir /srv/disk
  mount -t tmpfs disk /srv/disk
  put /srv/{pv,disk}/{data,member/data,pods/1/data}
  mkdir /srv/pv/empty '/srv/other disk'
  case $(($1 % 3)) in
    1) ln -s '/srv/other disk' /var/lib/kubelet ;;
    2) mkdir /var/lib/kubelet; mount --bind '/srv/other disk' /var/lib/kubelet ;;
  esac
  before=$(outside)
  join
  for folder in /var/lib/kubelet{,/pods/{1,2}/volumes,/plugins} /var/lib/etcd /etc/kubernetes{,/pki,/manifests} /opt/cni/bin /run/calico; do
    mkdir -p "$folder"
    grow "$folder" 2
  done

  clean
  [ ! -s /tmp/kept ] || sh /var/lib/clusterpanel-kept/purge --all

  [ "$(outside)" = "$before" ]
}
