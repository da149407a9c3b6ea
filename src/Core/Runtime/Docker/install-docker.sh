if [ ! -e @MARK@ ] && [ -e /usr/bin/containerd ]; then
  echo "the package's Docker would replace the containerd on this host: install Docker yourself first, or remove containerd" >&2
  exit 1
fi
: > @MARK@
keep /etc/systemd/system/docker.service /etc/docker/daemon.json
# If the owner has a link there, its target must not change.
rm -f /etc/systemd/system/docker.service /etc/docker/daemon.json
rm -rf @KUBE@/docker/programs
mkdir -p @KUBE@/docker/programs /etc/docker
tar -C @KUBE@/docker/programs --no-same-owner -xzf @ARCHIVE@
. install-program-function.sh
for f in @KUBE@/docker/programs/docker/*; do install_program "$f" /usr/bin/; done
rm -rf @KUBE@/docker/programs
# Pods use the cluster's network. Docker's own would block forwarding and leave rules behind.
cat > /etc/docker/daemon.json <<'JSON'
{
  "exec-opts": ["native.cgroupdriver=@CGROUP_DRIVER@"],
  "log-driver": "json-file",
  "log-opts": { "max-size": "10m", "max-file": "3" },
  "bridge": "none",
  "iptables": false,
  "live-restore": true
}
JSON
cat > /etc/systemd/system/docker.service <<'UNIT'
[Unit]
Description=Docker, for the pods of Kubernetes
Documentation=https://docs.docker.com
Wants=network-online.target
After=network-online.target

[Service]
Type=notify
ExecStart=/usr/bin/dockerd
Restart=always
RestartSec=2
TimeoutStartSec=0
Delegate=yes
KillMode=process
LimitNOFILE=1048576
LimitNPROC=infinity
LimitCORE=infinity
TasksMax=infinity

[Install]
WantedBy=multi-user.target
UNIT
