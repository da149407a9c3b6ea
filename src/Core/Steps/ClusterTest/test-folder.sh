## $folder has the programs and files of the test's pod.
## Unlike /run and /var, this file system lets programs run also on hardened hosts.
## Sets: $folder
folder=/usr/local/lib/clusterpanel-test
