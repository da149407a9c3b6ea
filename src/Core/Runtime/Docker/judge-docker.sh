## Prints what is wrong with Docker and ends the script, or continues. $whose is "ours" or "foreign".
## Reads: $whose
. read-docker-function.sh
read_docker
[ -z "$unfit" ] || { echo "$whose $unfit"; exit 0; }
