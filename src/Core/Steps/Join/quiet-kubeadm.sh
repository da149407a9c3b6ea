## Filters the standard error of the rest of the script.
# Of the hundred lines that --v=1 adds, only those that say why kubeadm tries again go to the log.
mkfifo verbose
sed -u '/^I[0-9]\{4\} /{/[Ff]ail\|[Rr]etry\|try again/!d}' < verbose >&2 9>&- &
exec 2> verbose
rm verbose
