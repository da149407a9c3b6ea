. address-pool-functions.sh
wrong_objects | xargs | sed -n 's/^uninstalled$/& metallb/p; t; s/^./missing &/p'
