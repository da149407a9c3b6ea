# yaml-language-server: $schema=../src/Core/ClusterFiles/Format/cluster.schema.json
apiVersion: clusterpanel/v1
kind: Cluster
metadata:
  name: prod
spec:
  version: 1.34
  ssh:
    credential: ops
  masters: [10.0.0.11-10.0.0.13]
  workers:
    - 10.0.0.21:2222
    - host: gpu1
      address: gpu1.example.org
      nodeAddress: 10.0.0.31
      labels: [disk=ssd, "gpu=true:NoSchedule"]
  podSubnet: 10.244.0.0/16
  extraSans: [k8s.example.org]
  addOns: [traefik]
  encryptsSecrets: true
  auditLog:
    maxAgeDays: 90
  backups:
    cron: 0 2 * * *
    timeZone: Europe/Berlin
  registries:
    - host: docker.io
      mirrors: [https://harbor.example.org]
    - host: harbor.example.org
      user: robot
      passwordFrom: env:HARBOR_PASSWORD
  files:
    - path: /etc/kubernetes/files/oidc-ca.crt
      contentFrom: file:oidc-ca.crt
  patches:
    - target: kubeletconfiguration
      nodes: [gpu1]
      text: "maxPods: 50"
  kubeadmConfiguration: |
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    apiServer:
      extraArgs:
        - {name: oidc-issuer-url, value: "https://id.example.org"}
        - {name: oidc-client-id, value: kubernetes}
        - {name: oidc-ca-file, value: /etc/kubernetes/files/oidc-ca.crt}
