. environment.sh
grep -qs -e '--network-plugin=cni' /var/lib/kubelet/kubeadm-flags.env || exit 0
info() { timeout 20 docker info -f "$1"; }
info '{{range .RegistryConfig.Mirrors}}mirror {{println .}}{{end}}' || exit 1
info '{{range .RegistryConfig.IndexConfigs}}{{if not .Secure}}insecure {{println .Name}}{{end}}{{end}}'
for folder in /etc/docker/certs.d/*/; do
  ca=$(cat "$folder"*.crt 2> /dev/null | head -c 20000 | base64 | tr -d '\n')
  [ -z "$ca" ] || echo "ca $(basename "$folder") $ca"
  if ls "$folder"*.cert > /dev/null 2>&1; then echo "setting client-certificates"; fi
done
info '{{range .RegistryConfig.InsecureRegistryCIDRs}}{{println .}}{{end}}' |
  sed -n -e '/^127[.]/d' -e '/^::1/d' -e 's/..*/setting insecure-registries/p'
[ -z "$(info '{{.HTTPProxy}}{{.HTTPSProxy}}')" ] || echo "setting proxy"
[ "$(info '{{.DefaultRuntime}}')" = runc ] || echo "setting default-runtime"
[ "$(info '{{.LoggingDriver}}')" = json-file ] || echo "setting log-driver"
root=$(info '{{.DockerRootDir}}')
[ "$root" = "$(readlink -f @DATA@)" ] || echo "setting data-root"
if [ ! -e @MARK@ ] && systemctl cat containerd > /dev/null 2>&1; then
  containerd --version | awk '{ sub(/^v/, "", $3); print "containerd", $3 }'
fi
docker images -q | sort -u | xargs -r docker image inspect -f '{{.Size}}' | awk '{ sum += $1 } END { printf "images %d\n", sum / 1048576 }'
# kubelet evicts pods when less than 15 % of the disk of images is free.
df -Pk @DISK@ /var/lib 2> /dev/null | awk 'NR == 2 { room = ($4 - $2 * 0.15) / 1024; printf "room %d\n", (room > 0 ? room : 0) }'
label() { printf '{{index .Config.Labels "io.kubernetes.%s"}}' "$1"; }
docker ps -aq --filter label=io.kubernetes.docker.type=container |
  xargs -r docker inspect -f "$(label pod.namespace) $(label container.name) $(label pod.name){{range .Mounts}} {{.Source}}{{end}}" |
  grep -E " (/var)?/run/docker(shim)?[.]sock| $root(/containers)?( |\$)" | awk '{ print "mounts", $1, $2, $3 }' | sort -u
