. environment.sh
@MISSING@
if [ -e @FOLDER@/has-files ] && [ -z "$(missing)" ]; then echo unpacked; exit 0; fi
