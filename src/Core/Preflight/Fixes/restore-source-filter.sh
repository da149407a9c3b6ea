rm -f @BOOT@
echo 1 > @NOW@
