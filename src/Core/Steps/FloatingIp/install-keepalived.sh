program=/usr/local/lib/clusterpanel/keepalived
mkdir -p ${program%/*}
cat > $program.gz
gzip -dc $program.gz > $program.new
chmod 755 $program.new
mv -f $program.new $program
for name in floating-ip gateway-ip; do systemctl try-restart clusterpanel-$name 2> /dev/null || :; done
