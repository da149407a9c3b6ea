## Gives every script the same language and PATH, whatever the login has set.
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/lib/clusterpanel-tools/bin
