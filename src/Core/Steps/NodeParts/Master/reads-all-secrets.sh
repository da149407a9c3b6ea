## Succeeds if this master's API server decrypts every Secret with the file that it has now.
. environment.sh
. api-server-start-function.sh
read -r path
is_in_use "$path" && @KUBECTL@ get secrets --all-namespaces --no-headers > /dev/null
