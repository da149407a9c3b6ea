# shellcheck shell=bash
# Downloads the programs of a real package, each once. Every function prints the folder of what it has downloaded.
# shellcheck disable=SC2154  # make-package sets $cache and $work

from_conda() { # PACKAGE=VERSION…
  local folder=$cache/parts/${1/=/-}
  if [ ! -e "$folder/.complete" ]; then
    say "downloading $* from conda-forge"
    rm -rf "$folder"
    micromamba create -q -y --no-deps -p "$folder" --override-channels -c conda-forge "$@" >&2 ||
      die "conda-forge did not deliver $*. List its versions: micromamba search -c conda-forge ${1%=*}"
    touch "$folder/.complete"
  fi
  echo "$folder/bin"
}

from_debian() { # RELEASE PACKAGE…
  local folder
  folder=$cache/parts/$(IFS=+ && echo "$*")
  if [ ! -d "$folder" ]; then
    say "downloading ${*:2} from Debian $1"
    extract_debian "$1" amd64 "$work/apt-$1" "$work/debian" "${@:2}" >&2
    mv "$work/debian" "$folder"
  fi
  echo "$folder"
}
