mkdir -p /etc/clusterpanel
cat > @WANTED@.new <<HOSTS
@LINES@
HOSTS
mv -f @WANTED@.new @WANTED@
@MERGE@ > /dev/null
