systemctl stop @UNIT@.service 2>/dev/null || :
systemctl reset-failed @UNIT@.service 2>/dev/null || :
rm -rf @DIRECTORY@
