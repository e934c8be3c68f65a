source: pkg/apis/networking/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: x, namespace: default}, spec: {podSelector: {}}}
created:
- {sent: {}, comes: {/spec/policyTypes: [Ingress]}, source: SetDefaults_NetworkPolicy}
- {sent: {/spec/egress: [{}]}, comes: {/spec/policyTypes: [Ingress, Egress]}, source: SetDefaults_NetworkPolicy}
- {sent: {/spec/egress: []}, comes: {/spec/policyTypes: [Ingress]}, source: SetDefaults_NetworkPolicy}
- {sent: {/spec/policyTypes: [Egress]}, comes: {/spec/policyTypes: [Egress]}, source: SetDefaults_NetworkPolicy}
- {sent: {/spec/policyTypes: []}, comes: {/spec/policyTypes: [Ingress]}, source: SetDefaults_NetworkPolicy}
- {sent: {/spec/ingress: [{ports: [{port: 80}]}]}, comes: {/spec/ingress/0/ports/0: {protocol: TCP, port: 80}}, source: SetDefaults_NetworkPolicyPort}
- {sent: {/spec/ingress: [{ports: [{}]}]}, comes: {/spec/ingress/0/ports/0: {protocol: TCP}}, source: SetDefaults_NetworkPolicyPort}
- {sent: {/spec/egress: [{ports: [{port: dns, protocol: UDP}]}]}, comes: {/spec/egress/0/ports/0: {protocol: UDP, port: dns}}, source: SetDefaults_NetworkPolicyPort}
- {sent: {/spec/egress: [{ports: [{port: 1, endPort: 2}]}]}, comes: {/spec/egress/0/ports/0/protocol: TCP}, source: SetDefaults_NetworkPolicyPort}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/networking/networkpolicy PrepareForCreate}
