## Only runs a known script, because another one may not support "status". The load balancer writes the files of its probes in every
## round, so their age shows whether it still works.
if sha256sum @SCRIPT@ 2>/dev/null | grep -qE '^(@HASHES@) '; then
  @SCRIPT@ status
  stat -c 'probed %Y' /run/clusterpanel-apilb/probe-* 2>/dev/null
else
  echo "script other"
fi
@CA_IS_THE_CLUSTERS@ || echo "authority other"
