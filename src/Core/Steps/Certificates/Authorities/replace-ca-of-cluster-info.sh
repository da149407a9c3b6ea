read -r old new
now=$(@KUBECTL@ -n kube-public get configmap cluster-info -o json) || exit 1
printf %s "$now" | sed "s|$old|$new|g" | @KUBECTL@ replace -f -
