# ClusterPanel's gateway: Traefik on the host's network of every node that runs workloads. No Service lies in between, so applications see
# the client's address in X-Forwarded-For. Its API and dashboard are off.
apiVersion: v1
kind: Namespace
metadata:
  name: traefik
  labels:
    # With this label, the panel checks and opens the ports 80, 443 and 10254, and offers a gateway IP.
    clusterpanel.io/gateway: traefik
    # With this label, the panel knows that an update from a manifest without it changes Ingresses.
    clusterpanel.io/redirects-http: "true"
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
  - apiGroups: [networking.k8s.io]
    resources: [ingresses/status]
    verbs: [update]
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
# Flags of Traefik that the panel overrides in the DaemonSet's env: so that routes show the gateway IP, and for the setting "metrics".
apiVersion: v1
kind: ConfigMap
metadata:
  name: traefik-providers
  namespace: traefik
data:
  INGRESS_PROVIDER: --providers.kubernetesingress=true
  GATEWAY_PROVIDER: --providers.kubernetesgateway=true
  METRICS_ADDRESS: 127.0.0.1:10253
---
# The pods of a dead node stay endpoints for most of a minute. Traefik retries only a request of which it has sent nothing.
# All requests share one round robin, so each attempt can meet the dead pod again. Many short attempts fit into a visitor's patience.
#
# Traefik cannot tell whether an Ingress has a certificate, so Ingresses serve HTTPS unless they ask for the entry point "web".
# HTTP that matches no route is redirected. A name is redirected even past a default backend, whose priority is -2147483648, because
# that name can have a certificate. The redirect is temporary, because a plain route is also missing while Traefik starts, and browsers
# would remember a permanent one.
apiVersion: v1
kind: ConfigMap
metadata:
  name: traefik-middlewares
  namespace: traefik
data:
  middlewares.yaml: |
    http:
      middlewares:
        retry:
          retry:
            attempts: 14
            initialInterval: 40ms
        https:
          redirectScheme:
            scheme: https
      routers:
        redirect-names:
          entryPoints: [web]
          rule: "!HostRegexp(`^[0-9.]+$`)"
          priority: -1
          middlewares: [https]
          service: noop@internal
        redirect-addresses:
          entryPoints: [web]
          rule: "PathPrefix(`/`)"
          priority: -2147483649
          middlewares: [https]
          service: noop@internal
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
          image: docker.io/library/traefik:v@VERSION@
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef: {name: traefik-providers}
          args:
            - $(INGRESS_PROVIDER)
            - $(GATEWAY_PROVIDER)
            - --providers.file.filename=/etc/traefik-middlewares/middlewares.yaml
            - --serverstransport.forwardingtimeouts.dialtimeout=200ms
            - --entrypoints.web.http.middlewares=retry@file
            - --entrypoints.websecure.http.middlewares=retry@file
            # For a whole request with its body. The default of a minute cuts uploads.
            - --entrypoints.web.transport.respondingtimeouts.readtimeout=30m
            - --entrypoints.websecure.transport.respondingtimeouts.readtimeout=30m
            - --entrypoints.web.address=:80
            - --entrypoints.websecure.address=:443
            - --entrypoints.websecure.asdefault=true
            - --entrypoints.websecure.http.tls=true
            - --entrypoints.ping.address=:10254
            - --ping.entrypoint=ping
            - --entrypoints.metrics.address=$(METRICS_ADDRESS)
            - --metrics.prometheus.entrypoint=metrics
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
            - {name: metrics, containerPort: 10253, protocol: TCP}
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
          volumeMounts:
            - {name: middlewares, mountPath: /etc/traefik-middlewares, readOnly: true}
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
      volumes:
        - name: middlewares
          configMap: {name: traefik-middlewares}
