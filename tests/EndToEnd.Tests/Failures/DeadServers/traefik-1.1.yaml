# ClusterPanel's gateway: Traefik on the host's network of every node that runs workloads. No Service lies in between, so applications see
# the client's address in X-Forwarded-For. Its API and dashboard are off.
apiVersion: v1
kind: Namespace
metadata:
  name: traefik
  labels:
    # With this label, the panel checks and opens the ports 80, 443 and 10254, and offers a gateway IP.
    clusterpanel.io/gateway: traefik
    pod-security.kubernetes.io/enforce: privileged
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: traefik
  namespace: traefik
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: clusterpanel-traefik
rules:
  - apiGroups: [""]
    resources: [configmaps, namespaces, nodes, secrets, services]
    verbs: [get, list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingressclasses, ingresses]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: ["*"]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources:
      - backendtlspolicies/status
      - gatewayclasses/status
      - gateways/status
      - grpcroutes/status
      - httproutes/status
      - tlsroutes/status
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: clusterpanel-traefik
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: clusterpanel-traefik
subjects:
  - kind: ServiceAccount
    name: traefik
    namespace: traefik
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: traefik
spec:
  controller: traefik.io/ingress-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: traefik
spec:
  controllerName: traefik.io/gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: traefik
  namespace: traefik
spec:
  gatewayClassName: traefik
  listeners:
    - name: http
      protocol: HTTP
      port: 80
      allowedRoutes:
        namespaces:
          from: All
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: traefik
  namespace: traefik
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: traefik
  # /ping succeeds before Traefik has read its routes.
  minReadySeconds: 5
  template:
    metadata:
      labels:
        app.kubernetes.io/name: traefik
    spec:
      serviceAccountName: traefik
      priorityClassName: system-cluster-critical
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      nodeSelector:
        kubernetes.io/os: linux
      containers:
        - name: traefik
          image: docker.io/library/traefik:v3.7.1
          imagePullPolicy: IfNotPresent
          args:
            - --providers.kubernetesingress=true
            - --providers.kubernetesgateway=true
            - --entrypoints.web.address=:80
            - --entrypoints.web.asdefault=true
            - --entrypoints.websecure.address=:443
            - --entrypoints.websecure.asdefault=true
            - --entrypoints.websecure.http.tls=true
            - --entrypoints.ping.address=:10254
            - --ping.entrypoint=ping
            # When it is told to end, /ping fails at once. It serves on while the gateway IP moves.
            - --entrypoints.web.transport.lifecycle.requestacceptgracetimeout=5s
            - --entrypoints.websecure.transport.lifecycle.requestacceptgracetimeout=5s
            - --entrypoints.ping.transport.lifecycle.requestacceptgracetimeout=5s
            - --global.checknewversion=false
            - --global.sendanonymoususage=false
            - --log.level=INFO
            - --log.nocolor=true
          ports:
            - {name: web, containerPort: 80, protocol: TCP}
            - {name: websecure, containerPort: 443, protocol: TCP}
            - {name: ping, containerPort: 10254, protocol: TCP}
          readinessProbe:
            httpGet: {path: /ping, port: ping}
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /ping, port: ping}
            failureThreshold: 6
            timeoutSeconds: 5
          resources:
            requests: {cpu: 100m, memory: 64Mi}
          # Kubernetes gives capabilities only to root, and the host's ports below 1024 need this one.
          securityContext:
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [NET_BIND_SERVICE]
            seccompProfile:
              type: RuntimeDefault
