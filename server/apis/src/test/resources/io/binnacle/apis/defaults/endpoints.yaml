source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: v1, kind: Endpoints, metadata: {name: x, namespace: default}, subsets: [{addresses: [{ip: 1.2.3.4}], ports: [{port: 80}]}]}
created:
- {sent: {}, comes: {/subsets/0/ports/0: {port: 80, protocol: TCP}}, source: SetDefaults_Endpoints}
- {sent: {/subsets/0/ports/0/protocol: UDP}, comes: {/subsets/0/ports/0/protocol: UDP}, source: SetDefaults_Endpoints}
- {sent: {/subsets/0/ports/-: {name: b, port: 81}}, comes: {/subsets/0/ports/1: {name: b, port: 81, protocol: TCP}}, source: SetDefaults_Endpoints}
- {sent: {/subsets: null}, comes: {/subsets: null}, source: SetDefaults_Endpoints}
