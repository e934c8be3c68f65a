apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: shop # unchecked: assuming that Namespace "shop" exists
  annotations:
spec:
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: db}}
    spec:
      serviceAccountName: db # unchecked: assuming that ServiceAccount "db" exists
      priorityClassName: high # unchecked: assuming that PriorityClass "high" exists
      runtimeClassName: gvisor # unchecked: assuming that RuntimeClass "gvisor" exists
      containers:
        - {name: db, image: db, volumeMounts: [{name: data, mountPath: /data}]}
---
apiVersion: v1
kind: Pod
metadata: {name: test}
spec:
  serviceAccountName: test
  containers:
    - name: test
      image: test
      env:
        - {name: A, value: a}
  nodeSelector: {beta.kubernetes.io/os: linux} # warning: deprecated since v1.14
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: test, annotations: {helm.sh/hook: test}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: test, annotations: {helm.sh/hook: pre-delete}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: default, labels: {a: b}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: a}, spec: {hard: {pods: 5}}} # unchecked: assuming that no other objects count
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor # unchecked: the input has no CRD for ServiceMonitor.monitoring.coreos.com
metadata: {name: db}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute # unchecked: the input has no CRD
metadata: {name: db}
---
{apiVersion: v1, kind: Secret, metadata: {name: a}} # unchecked: no params found
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: a}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: a}
spec: {policyName: a, validationActions: [Deny], paramRef: {name: a, parameterNotFoundAction: Deny}}
