before=$(rpm -qa --qf '%{NAME}\n')
## No output goes to the connection, whose end would kill rpm.
said=$(@INSTALL@ @PACKAGES@ 2>&1 9>&-) || :
# For the way back.
rpm -qa --qf '%{NAME}\n' | grep -vxF -e "$before" -e gpg-pubkey | sed 's/$/ --erase/' >> /var/lib/clusterpanel/added-for-@NAME@
. commands-installed.sh
