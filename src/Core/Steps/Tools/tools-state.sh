## Prints "right" if the host has its own programs. Otherwise its processor, and the checksum of the panel's file if that is installed.
. environment.sh
. tools-functions.sh
if [ "$(missing_tools)" ]; then
  echo "$(uname -m) lacks $(missing_tools | xargs)"
elif [ ! -d $private ]; then
  echo right
else
  echo "$(uname -m) $(cd $private && sha256sum -c --status sums 2> /dev/null && cat checksum 2> /dev/null)"
fi
