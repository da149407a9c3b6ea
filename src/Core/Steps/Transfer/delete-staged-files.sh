. staged-files-function.sh
. delete-functions.sh
# The marks go first, so that no later deployment relies on what is half deleted.
rm -f @FOLDER@/has-programs
[ ! -e @FOLDER@/unpacked ] || mv -f @FOLDER@/unpacked @FOLDER@/has-files
staged_files delete
