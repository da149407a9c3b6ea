## "damaged_state" prints the files of its own state with which kubelet does not start.
damaged_state() {
  said=$(systemctl is-active -q kubelet || journalctl -u kubelet -n 10 -o cat --no-pager 2> /dev/null) || :
  for name in cpu_manager_state memory_manager_state dra_manager_state allocated_pods_state actuated_pods_state; do
    file=/var/lib/kubelet/$name
    [ -f $file ] || continue
    read -r content < $file || :
    case $content in
      ## A wrong checksum or another policy shows only when kubelet exits with the file's name.
      '{'*'}') case $said in *"checkpoint file "*"$file"*) echo $file ;; esac ;;
      *) echo $file ;;
    esac
  done
}
