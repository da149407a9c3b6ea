. environment.sh
## The runtime's command uses both.
# shellcheck disable=SC2034
read -r image program
set --
while IFS= read -r argument; do set -- "$@" "$argument"; done
timeout -k 5 45 @RUN@ "$@" < /dev/null 2>&1
