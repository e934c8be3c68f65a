source: pkg/apis/core/v1/defaults.go of Kubernetes 1.36, unless a row names another file
base:
  apiVersion: v1
  kind: PodTemplate
  metadata: {name: x, namespace: default}
  template: {spec: {containers: [{name: c, image: nginx}]}}
created:
- {sent: {}, comes: {/template/metadata: {}, /template/spec/dnsPolicy: ClusterFirst, /template/spec/restartPolicy: Always}, source: SetDefaults_PodSpec}
- {sent: {}, comes: {/template/spec/containers/0/imagePullPolicy: Always, /template/spec/enableServiceLinks: null}, source: SetDefaults_Container}
- {sent: {}, comes: {/metadata/generation: 1}, source: pkg/registry/core/podtemplate PrepareForCreate}
- {sent: {/template/spec/containers/0/lifecycle: {stopSignal: SIGTERM}}, comes: {/template/spec/containers/0/lifecycle: null}, source: pkg/registry/core/podtemplate PrepareForCreate}
