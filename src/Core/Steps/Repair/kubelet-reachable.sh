. environment.sh
{
  @PROBE@
  wait
} | sed 's/^kubelet [^ ]*$/no response/; s/^kubelet [^ ]* //'
