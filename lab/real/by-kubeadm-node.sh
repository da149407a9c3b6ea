# shellcheck shell=bash
# The part of by-kubeadm that runs on each host: the runtime, images, programs and kubelet's unit. Its argument is the layout.
# The image of the pod network gets a name that no package has.
cd /root/kube || exit
if [ "$1" = sealos3 ]; then
  tar -C /usr/bin --strip-components 1 -xzf docker/docker.tgz
  mkdir -p /etc/docker /etc/systemd/system/kubelet.service.d
  echo '{"bridge": "none", "iptables": false}' > /etc/docker/daemon.json
  printf '%s\n' '[Service]' Type=notify ExecStart=/usr/bin/dockerd Delegate=yes KillMode=process '[Install]' WantedBy=multi-user.target \
    > /etc/systemd/system/docker.service
  printf '%s\n' net.bridge.bridge-nf-call-iptables=1 net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf
  install -m 755 bin/* /usr/bin/
  cp conf/kubelet.service /etc/systemd/system/
  cp conf/10-kubeadm.conf /etc/systemd/system/kubelet.service.d/
  kubelet-pre-start.sh
  systemctl daemon-reload
  systemctl enable -q kubelet
  systemctl enable -q --now docker
  docker load -q -i images/images.tar > /dev/null < /dev/null
  docker tag lab.local/hostgw:1.0 lab.local/own-network:1.0
  exit
fi

PAUSE=$(bin/kubeadm config images list --kubernetes-version "$(bin/kubeadm version -o short)" 2> /dev/null | grep /pause:)
PAUSE=$PAUSE bash shell/init.sh < /dev/null
ctr -n k8s.io images tag lab.local/hostgw:1.0 lab.local/own-network:1.0 > /dev/null
if [ "$1" = plain ]; then
  mkdir -p deb/DEBIAN deb/usr/bin
  mv bin/kube{adm,ctl,let} deb/usr/bin/
  printf '%s\n' 'Package: kubelet' 'Version: 1' 'Architecture: all' 'Maintainer: lab' 'Description: Kubernetes' > deb/DEBIAN/control
  dpkg-deb -Znone --build deb kubelet.deb > /dev/null
  dpkg -i kubelet.deb > /dev/null < /dev/null
fi
