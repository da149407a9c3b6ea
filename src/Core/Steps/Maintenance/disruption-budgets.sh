name='{.metadata.namespace}{"/"}{.metadata.name}{" "}'
numbers='{.status.disruptionsAllowed}{" "}{.status.currentHealthy}{" "}{.status.desiredHealthy}{"\n"}'
@KUBECTL@ get poddisruptionbudgets --all-namespaces -o "jsonpath={range .items[*]}$name$numbers{end}"
