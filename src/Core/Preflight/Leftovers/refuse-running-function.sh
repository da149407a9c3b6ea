## "refuse_running CODE PROGRAMS" exits with the code if one of the programs runs, and names it. Not every host has pgrep.
refuse_running() {
  for process in /proc/[0-9]*; do
    read -r program 2>/dev/null < "$process/comm" || continue
    case " $2 " in *" $program "*) echo "$program (PID ${process##*/})" >&2; exit "$1" ;; esac
  done
}
