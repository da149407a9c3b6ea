if [ -e /etc/clusterpanel/@NAME@.conf ]; then echo "this node shares the address"; else echo right; fi
