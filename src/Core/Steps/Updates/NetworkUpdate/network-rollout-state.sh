. environment.sh
said=$(@KUBECTL@ rollout status --watch=false @DAEMON_SET@ 2>&1)
case $said in *'successfully rolled out'*) ;; *) echo "$said" >&2; exit 1 ;; esac
