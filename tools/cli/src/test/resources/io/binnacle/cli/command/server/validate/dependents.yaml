apiVersion: v1
kind: LimitRange
metadata: {name: a}
spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 10Gi}}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec:
      containers: [{name: c, image: i}]
      volumes:
        - name: scratch
          ephemeral:
            volumeClaimTemplate: # error: its PersistentVolumeClaims: maximum storage usage
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {chart: db-1.0+build} # error: its PersistentVolumeClaims: metadata.labels
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - metadata: {name: large} # error: its PersistentVolumeClaims: maximum storage usage
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: "@daily"
  jobTemplate:
    metadata:
      labels: {chart: a+b} # error: its Jobs: metadata.labels
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: c, image: i}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec:
  completionMode: Indexed
  completions: 3
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: i}]}
---
apiVersion: apps/v1 # error: its ReplicaSets: ValidatingAdmissionPolicy 'identity'
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {a: b}}
  template:
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: i}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: idle}
spec:
  replicas: 0
  selector: {matchLabels: {a: b}}
  template: # warning: its Pods, once it is scaled up: ValidatingAdmissionPolicy 'identity'
    metadata: {labels: {a: b}}
    spec: {containers: [{name: c, image: i}]}
---
apiVersion: v1 # unchecked: may depend on the user who applies it
kind: Pod
metadata: {name: bare}
spec:
  priorityClassName: high # unchecked: assuming that PriorityClass
  priority: 7
  runtimeClassName: kata # unchecked: assuming that RuntimeClass
  overhead: {cpu: 1}
  containers: [{name: c, image: i}]
---
apiVersion: v1
kind: Service
metadata: {name: dns}
spec: {clusterIP: 172.20.0.10, ports: [{port: 53}]} # unchecked: --service-cluster-ip-range
---
apiVersion: v1 # error: metadata.managedFields must be nil
kind: ConfigMap
metadata: {name: a, managedFields: [{manager: a, operation: Update}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: identity}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [pods, replicasets]}]
  validations:
    - message: unexpected
      expression: >-
        request.userInfo.username == 'system:serviceaccount:kube-system:job-controller'
        ? 'batch.kubernetes.io/job-completion-index' in object.metadata.labels
        : request.userInfo.username.endsWith(':statefulset-controller') && object.metadata.name in ['db-0', 'db-1']
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: identity}
spec: {policyName: identity, validationActions: [Deny]}
