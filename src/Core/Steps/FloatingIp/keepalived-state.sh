## Prints the host's processor, and the checksum of the panel's file if the program is its content.
. environment.sh
program=/usr/local/lib/clusterpanel/keepalived
echo "$(uname -m) $(gzip -dc $program.gz 2> /dev/null | cmp -s - $program && sha256sum < $program.gz | cut -c 1-64)"
