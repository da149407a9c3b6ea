# Beside the lab's application: a server that keeps connections open, a Service for visitor.py, and routes to all three.
apiVersion: apps/v1
kind: Deployment
metadata: {name: keeps-open}
spec:
  replicas: 2
  selector: {matchLabels: {app: keeps-open}}
  template:
    metadata: {labels: {app: keeps-open}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: keeps-open}}}
      containers:
        - name: main
          image: docker.io/library/traefik:v3.7.1
          args: [--ping, --global.checknewversion=false]
          readinessProbe: {httpGet: {path: /ping, port: 8080}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: keeps-open}
spec:
  selector: {app: keeps-open}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: visitor}
spec:
  ports: [{name: http, port: 80}]
---
# No machine has the first address.
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: visitor, labels: {kubernetes.io/service-name: visitor}}
addressType: IPv4
ports: [{name: http, port: 8080}]
endpoints:
  - {addresses: [NETWORK.199], conditions: {ready: true, serving: true}}
  - {addresses: [NETWORK.200], conditions: {ready: true, serving: true}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  annotations: {traefik.ingress.kubernetes.io/router.entrypoints: "web,websecure"}
spec:
  ingressClassName: traefik
  defaultBackend: {service: {name: application, port: {number: 80}}}
---
# Traefik ignores the default backend of an Ingress with rules.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: others
  annotations: {traefik.ingress.kubernetes.io/router.entrypoints: "web,websecure"}
spec:
  ingressClassName: traefik
  rules:
    - http:
        paths:
          - {path: /ping, pathType: Exact, backend: {service: {name: keeps-open, port: {number: 80}}}}
          - {path: /visitor, pathType: Prefix, backend: {service: {name: visitor, port: {number: 80}}}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: secure}
spec:
  gatewayClassName: traefik
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      allowedRoutes: {namespaces: {from: Same}}
      tls: {mode: Terminate, certificateRefs: [{group: "", kind: Secret, name: secure}]}
---
# Only this route rewrites the path, so the Ingress cannot answer in its place.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs:
    - {group: gateway.networking.k8s.io, kind: Gateway, name: traefik, namespace: traefik}
    - {group: gateway.networking.k8s.io, kind: Gateway, name: secure}
  rules:
    - matches: [{path: {type: PathPrefix, value: /route}}]
      filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]
      backendRefs: [{group: "", kind: Service, name: application, port: 80, weight: 1}]
