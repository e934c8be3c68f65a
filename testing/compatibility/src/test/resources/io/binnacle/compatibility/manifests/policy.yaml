apiVersion: v1
kind: Namespace
metadata:
  name: manifests-restricted
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: LimitRange
metadata:
  name: storage-limit
spec:
  limits:
    - type: PersistentVolumeClaim
      max: {storage: 2000Gi}
      min: {storage: 1Gi}
---
apiVersion: v1
kind: LimitRange
metadata:
  name: cpu-resource-constraint
spec:
  limits:
    - type: Container
      max: {cpu: "1", memory: 1Gi}
      default: {cpu: 500m}
      defaultRequest: {cpu: 250m}
      min: {cpu: 100m}
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: pods-high
spec:
  hard: {cpu: 1k, memory: 200Gi, pods: "10", count/jobs.batch: "4"}
  scopeSelector:
    matchExpressions:
      - {operator: In, scopeName: PriorityClass, values: [high]}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: manifests-high-priority
value: 1000000
description: For services that others need.
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: manifests-never
value: 10
preemptionPolicy: Never
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: manifests-kata
handler: kata
overhead:
  podFixed: {memory: 120Mi, cpu: 250m}
scheduling:
  nodeSelector: {runtime: kata}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: build-robot
imagePullSecrets:
  - name: myregistrykey
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pod-reader
rules:
  - apiGroups: [""]
    resources: [pods, pods/log]
    verbs: [get, watch, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: read-pods
subjects:
  - {kind: User, name: jane}
  - {kind: ServiceAccount, name: build-robot}
roleRef: {kind: Role, name: pod-reader}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: manifests-monitoring
aggregationRule:
  clusterRoleSelectors:
    - matchLabels: {rbac.example.com/aggregate-to-monitoring: "true"}
rules: []
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: manifests-read-secrets
subjects:
  - {kind: Group, name: manager, apiGroup: rbac.authorization.k8s.io}
roleRef: {kind: ClusterRole, name: manifests-monitoring, apiGroup: rbac.authorization.k8s.io}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: leader
spec:
  holderIdentity: node-1
  leaseDurationSeconds: 40
  renewTime: "2025-11-20T10:00:00.000000Z"
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: manifests-health-for-strangers
spec:
  matchingPrecedence: 1000
  priorityLevelConfiguration: {name: exempt}
  rules:
    - nonResourceRules:
        - nonResourceURLs: [/healthz, /livez, /readyz]
          verbs: ["*"]
      subjects:
        - kind: Group
          group: {name: "system:unauthenticated"}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata:
  name: manifests-limited
spec:
  type: Limited
  limited:
    limitResponse:
      type: Queue
      queuing: {handSize: 4}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: manifests.pod-policy.example.com
webhooks:
  - name: pod-policy.example.com
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
        scope: Namespaced
    # Nothing carries this label, so that the webhook is never asked.
    namespaceSelector:
      matchLabels: {webhook: never}
    clientConfig:
      service: {namespace: example-namespace, name: example-service}
      caBundle: Q2VydGlmaWNhdGU=
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 5
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: manifests.sidecar.example.com
webhooks:
  - name: sidecar.example.com
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
    failurePolicy: Ignore
    namespaceSelector:
      matchLabels: {webhook: never}
    clientConfig:
      url: https://sidecar.example.com:9443/inject
    admissionReviewVersions: [v1]
    sideEffects: NoneOnDryRun
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: manifests-demo-policy.example.com
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deployments]
  validations:
    - expression: object.spec.replicas <= 5
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: manifests-demo-binding.example.com
spec:
  policyName: manifests-demo-policy.example.com
  validationActions: [Audit]
  matchResources:
    namespaceSelector:
      matchLabels: {environment: never}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: crontabs.manifests.example.com
spec:
  group: manifests.example.com
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                cronSpec: {type: string}
                replicas: {type: integer, default: 1}
      additionalPrinterColumns:
        - {name: Spec, type: string, jsonPath: .spec.cronSpec}
      subresources:
        status: {}
  scope: Namespaced
  names:
    plural: crontabs
    singular: crontab
    kind: CronTab
    shortNames: [ct]
