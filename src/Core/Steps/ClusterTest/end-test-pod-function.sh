## "end_test_pod" removes the pod of a cluster test, with its unit and its files.
. test-folder.sh
end_test_pod() {
  systemctl stop clusterpanel-test.service 2> /dev/null || :
  systemctl reset-failed clusterpanel-test.service 2> /dev/null || :
  rm -f /etc/kubernetes/manifests/clusterpanel-trial.yaml $folder/busybox $folder/process $folder/serve $folder/www/small $folder/www/large
  rmdir $folder/www $folder 2> /dev/null || :
}
