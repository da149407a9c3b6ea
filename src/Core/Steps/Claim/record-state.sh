if [ -e /var/lib/clusterpanel/before/done ]; then echo there; else echo missing; fi
