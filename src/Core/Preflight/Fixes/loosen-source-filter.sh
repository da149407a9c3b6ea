## At every boot, and now.
echo @SETTING@ > @BOOT@
echo 2 > @NOW@
