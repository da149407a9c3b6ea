if [ -e @MARK@ ]; then
@SCRIPT@
fi
