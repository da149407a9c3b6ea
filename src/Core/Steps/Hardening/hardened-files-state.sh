. hardened-files-functions.sh
if lacks_delay; then echo "$delay_file is missing"; else open_files | sed 's/$/ is readable for others/' | grep . || echo right; fi
