echo "@PANEL@ @CLUSTER@ @TOKEN@ @OWNER@" > /var/lib/clusterpanel/lease.new
mv -f /var/lib/clusterpanel/lease.new /var/lib/clusterpanel/lease
