## Deletes the copies of an unfinished change of settings.
# An upgrade starts from what runs. The copies of an interrupted change of settings would later bring back an older version, or older keys.
(
previous=/var/lib/clusterpanel/settings/previous
. forget-previous-function.sh
[ ! -d "$previous" ] || forget_previous
)
