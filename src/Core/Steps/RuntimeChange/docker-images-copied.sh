. environment.sh
. docker-images-function.sh
lacking=$(images_to_copy) || exit 1
if [ "$lacking" ]; then echo "containerd lacks $(echo "$lacking" | head -n 1)"; else echo right; fi
