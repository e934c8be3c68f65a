apiVersion: v1
kind: Service
metadata:
  name: my-service
spec:
  selector: {app.kubernetes.io/name: MyApp}
  ports:
    - protocol: TCP
      port: 80
      targetPort: 9376
---
apiVersion: v1
kind: Service
metadata:
  name: nginx
  labels: {app: nginx}
spec:
  ports:
    - {port: 80, name: web}
  clusterIP: None
  selector: {app: nginx}
---
apiVersion: v1
kind: Service
metadata:
  name: node-port
spec:
  type: NodePort
  selector: {app: two}
  ports:
    - {name: http, port: 80, targetPort: http}
    - {name: dns, port: 53, protocol: UDP}
---
apiVersion: v1
kind: Service
metadata:
  name: balanced
spec:
  type: LoadBalancer
  sessionAffinity: ClientIP
  externalTrafficPolicy: Cluster
  loadBalancerSourceRanges: [130.211.204.1/32]
  selector: {app: balanced}
  ports:
    - {port: 443, targetPort: 8443, appProtocol: https}
---
apiVersion: v1
kind: Service
metadata:
  name: elsewhere
spec:
  type: ExternalName
  externalName: my.database.example.com
---
apiVersion: v1
kind: Service
metadata:
  name: unselected
spec:
  externalIPs: [198.51.100.32]
  internalTrafficPolicy: Local
  trafficDistribution: PreferClose
  publishNotReadyAddresses: true
  ports:
    - port: 49152
---
apiVersion: v1
kind: Service
metadata:
  name: preferred-dual
spec:
  ipFamilyPolicy: PreferDualStack
  selector: {app: dual}
  ports:
    - port: 80
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: unselected-1
  labels: {kubernetes.io/service-name: unselected}
addressType: IPv4
ports:
  - name: ""
    appProtocol: http
    protocol: TCP
    port: 9376
  - {name: dns, port: 53, protocol: UDP}
endpoints:
  - addresses: ["10.4.5.6"]
    conditions: {ready: true}
  - addresses: ["10.1.2.3"]
    conditions: {ready: false}
    hints:
      forZones:
        - name: zone-a
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: minimal-ingress
  annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}
spec:
  ingressClassName: nginx-example
  rules:
    - http:
        paths:
          - path: /testpath
            pathType: Prefix
            backend:
              service:
                name: test
                port: {number: 80}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: fanout
spec:
  ingressClassName: nginx-example
  defaultBackend:
    resource: {apiGroup: k8s.example.com, kind: StorageBucket, name: static-assets}
  tls:
    - hosts: [https-example.foo.com]
      secretName: testsecret-tls
  rules:
    - host: https-example.foo.com
      http:
        paths:
          - path: /foo
            pathType: Exact
            backend:
              service:
                name: service1
                port: {name: http}
          - path: /bar
            pathType: ImplementationSpecific
            backend:
              service:
                name: service2
                port: {number: 8080}
    - host: "*.foo.com"
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: manifests-external-lb
spec:
  controller: example.com/ingress-controller
  parameters: {apiGroup: k8s.example.com, kind: IngressParameters, name: external-lb}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: test-network-policy
spec:
  podSelector:
    matchLabels: {role: db}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - ipBlock:
            cidr: 172.17.0.0/16
            except: [172.17.1.0/24]
        - namespaceSelector:
            matchLabels: {project: myproject}
        - podSelector:
            matchLabels: {role: frontend}
      ports:
        - port: 6379
  egress:
    - to:
        - ipBlock: {cidr: 10.0.0.0/24}
      ports:
        - {protocol: UDP, port: 32000, endPort: 32768}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny-ingress
spec:
  podSelector: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-all-egress
spec:
  podSelector: {}
  egress:
    - {}
