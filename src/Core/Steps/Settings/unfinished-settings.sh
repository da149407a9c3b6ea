if [ -d /var/lib/clusterpanel/settings/previous ]; then echo "a change was interrupted"; else echo right; fi
