## "install_program FILE FOLDER/" installs a program, if the file exists. Needs keep-function.sh.
install_program() {
  [ -e "$1" ] || return 0
  program=${1##*/}
  will_write "$2$program"
  keep "$2$program"
  mkdir -p "$2"
  # By renaming, because the file of a running program cannot be written to.
  cp "$1" "$2.$program.clusterpanel"
  chmod 755 "$2.$program.clusterpanel"
  mv -f "$2.$program.clusterpanel" "$2$program"
}
