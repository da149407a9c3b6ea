## Unlike /run and /var, this file system lets programs run also on hardened hosts.
folder=/usr/local/lib/clusterpanel-test
