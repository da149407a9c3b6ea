. stop-sharing-function.sh
for name in floating-ip gateway-ip; do stop_sharing $name; done
