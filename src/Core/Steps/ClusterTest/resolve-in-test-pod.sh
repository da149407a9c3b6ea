. environment.sh
. pod-test-functions.sh
. test-folder.sh
trial_process=$(cat $folder/process 2> /dev/null) || { echo absent; exit; }
if within 10 resolves "$(pod_nameserver)"; then echo right; else echo silent; fi
