. staged-files-function.sh
if [ "$(staged_files)" ]; then echo "@FOLDER@ has programs or images"; else echo right; fi
