. free-packages-function.sh
free=$(free_packages | head -n 1)
if [ "$free" ]; then echo "${free#* } is not held"; else echo right; fi
