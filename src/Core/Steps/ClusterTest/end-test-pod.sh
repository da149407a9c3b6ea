. within-function.sh
. end-test-pod-function.sh
process=$(cat $folder/process 2> /dev/null) || :
end_test_pod
within 20 test ! -e "/proc/${process:-0}" || :
