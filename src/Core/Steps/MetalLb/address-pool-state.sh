. environment.sh
. address-pool-functions.sh
wrong=$(wrong_objects) || exit 1
if [ "$wrong" ]; then echo "MetalLB differs from the settings: $(echo "$wrong" | xargs)"; else echo right; fi
