# shellcheck disable=SC2317,SC2329
{
. other-addresses.sh
} | sed 's/.*/gone @ADDRESS@/'
