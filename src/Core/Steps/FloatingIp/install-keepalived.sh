program=/usr/local/lib/clusterpanel/keepalived
mkdir -p ${program%/*}
cat > $program.gz
gzip -dc $program.gz > $program.new
chmod 755 $program.new
mv -f $program.new $program
systemctl try-restart clusterpanel-floating-ip 2> /dev/null || :
