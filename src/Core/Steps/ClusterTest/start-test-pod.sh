. pod-test-functions.sh
. end-test-pod-function.sh
end_test_pod
trap end_test_pod EXIT
mkdir -p $folder/www
if gzip -d > $folder/busybox 2> /dev/null; then chmod 755 $folder/busybox; else rm $folder/busybox; fi
printf . > $folder/www/small
head -c 1000000 /dev/urandom > $folder/www/large
start_test_pod 45

echo "$trial_process" > $folder/process
# The unit ends the pod also if the panel never returns.
cat > $folder/serve <<SERVE
trap 'rm -f $trial_file $folder/busybox $folder/process $folder/serve $folder/www/*; rmdir $folder/www $folder' EXIT
trap exit TERM
[ ! -e $folder/busybox ] || nsenter -t $trial_process -n $folder/busybox httpd -f -u 65534:65534 -p @PORT@ -h $folder/www &
sleep @SECONDS@ &
wait \$!
SERVE
systemd-run --unit clusterpanel-test /bin/sh $folder/serve
trap - EXIT
