## A stopped unit is configuration drift.
systemctl is-active -q @UNIT@ || exit 0
timeout 6 @REQUEST@ > /dev/null
case $? in 0 | 127) ;; *) echo "silent @UNIT@" ;; esac
