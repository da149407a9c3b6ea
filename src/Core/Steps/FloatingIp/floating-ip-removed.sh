if [ -e /etc/clusterpanel/floating-ip.conf ]; then echo "this master shares a floating IP"; else echo right; fi
