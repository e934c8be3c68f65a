source: kube-aggregator/pkg/apis/apiregistration/v1/defaults.go of Kubernetes 1.36
base: {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.a.b}, spec: {group: a.b, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {name: s, namespace: t}}}
created:
- {sent: {}, comes: {/spec/service: {name: s, namespace: t, port: 443}}, source: SetDefaults_ServiceReference}
- {sent: {/spec/service/port: 6443}, comes: {/spec/service/port: 6443}, source: SetDefaults_ServiceReference}
- {sent: {/spec/service: null}, comes: {/spec/service: null}, source: SetDefaults_ServiceReference}
- {sent: {/spec/insecureSkipTLSVerify: false}, comes: {/spec/insecureSkipTLSVerify: null}, source: the Go type}
