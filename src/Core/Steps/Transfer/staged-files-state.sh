. staged-files-function.sh
if [ "$(staged_files echo)" ]; then echo "@FOLDER@ has programs or images"; else echo right; fi
