source: pkg/apis/core/v1/zz_generated.defaults.go of Kubernetes 1.36, unless a row names another file
base: {apiVersion: v1, kind: ResourceQuota, metadata: {name: x, namespace: default}, spec: {hard: {cpu: "1"}}}
created:
- {sent: {}, comes: {/spec: {hard: {cpu: "1"}}}, source: SetObjectDefaults_ResourceQuota}
- {sent: {/spec/hard/cpu: 1u}, comes: {/spec/hard/cpu: 1m}, source: SetDefaults_ResourceList}
- {sent: {/status: {hard: {cpu: "1"}}}, comes: {/status: {}}, source: pkg/registry/core/resourcequota PrepareForCreate}
