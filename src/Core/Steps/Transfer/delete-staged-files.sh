. staged-files-function.sh
files=$(staged_files)
# The marks go first, so that no later deployment relies on what is half deleted.
rm -f @FOLDER@/has-programs
[ ! -e @FOLDER@/unpacked ] || mv -f @FOLDER@/unpacked @FOLDER@/has-files
echo "$files" | while IFS= read -r f; do [ -z "$f" ] || rm -rf "$f"; done
