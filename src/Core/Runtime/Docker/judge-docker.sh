. read-docker-function.sh
read_docker
[ -z "$unfit" ] || { echo "$whose $unfit"; exit 0; }
