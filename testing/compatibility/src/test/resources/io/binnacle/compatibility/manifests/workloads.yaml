apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx-deployment
  labels: {app: nginx}
spec:
  replicas: 3
  selector:
    matchLabels: {app: nginx}
  template:
    metadata:
      labels: {app: nginx}
    spec:
      containers:
        - name: nginx
          image: nginx:1.14.2
          ports:
            - containerPort: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: recreated
spec:
  selector:
    matchExpressions:
      - {key: tier, operator: In, values: [backend]}
  strategy: {type: Recreate}
  minReadySeconds: 10
  paused: true
  template:
    metadata:
      labels: {tier: backend}
    spec:
      serviceAccountName: builder
      containers:
        - name: mysql
          image: mysql:5.6
          env:
            - name: MYSQL_ROOT_PASSWORD
              valueFrom:
                secretKeyRef: {name: mysql-pass, key: password}
          ports:
            - {containerPort: 3306, name: mysql}
          volumeMounts:
            - {name: mysql-persistent-storage, mountPath: /var/lib/mysql}
      volumes:
        - name: mysql-persistent-storage
          persistentVolumeClaim: {claimName: mysql-pv-claim}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: surging
spec:
  replicas: 0
  revisionHistoryLimit: 2
  progressDeadlineSeconds: 120
  selector:
    matchLabels: {app: surging}
  strategy:
    rollingUpdate: {maxSurge: 1}
  template:
    metadata:
      labels: {app: surging}
    spec:
      containers:
        - name: c
          image: registry.example.com/surging:v2
          resources:
            limits: {cpu: "1", memory: 1Gi}
          resizePolicy:
            - {resourceName: cpu, restartPolicy: NotRequired}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: web
spec:
  serviceName: nginx
  replicas: 3
  minReadySeconds: 10
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 10
      containers:
        - name: nginx
          image: registry.k8s.io/nginx-slim:0.24
          ports:
            - {containerPort: 80, name: web}
          volumeMounts:
            - {name: www, mountPath: /usr/share/nginx/html}
  volumeClaimTemplates:
    - metadata:
        name: www
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: my-storage-class
        resources:
          requests: {storage: 1Gi}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: parallel
spec:
  serviceName: zk-hs
  podManagementPolicy: Parallel
  ordinals: {start: 5}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: zk}
  template:
    metadata:
      labels: {app: zk}
    spec:
      containers:
        - name: kubernetes-zookeeper
          image: registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: fluentd-elasticsearch
  labels: {k8s-app: fluentd-logging}
spec:
  selector:
    matchLabels: {name: fluentd-elasticsearch}
  template:
    metadata:
      labels: {name: fluentd-elasticsearch}
    spec:
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
      containers:
        - name: fluentd-elasticsearch
          image: quay.io/fluentd_elasticsearch/fluentd:v5.0.1
          resources:
            limits: {memory: 200Mi}
            requests: {cpu: 100m, memory: 200Mi}
          volumeMounts:
            - {name: varlog, mountPath: /var/log}
      volumes:
        - name: varlog
          hostPath: {path: /var/log}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: hostport
spec:
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 10%}
  selector:
    matchLabels: {name: hostport}
  template:
    metadata:
      labels: {name: hostport}
    spec:
      hostNetwork: true
      containers:
        - name: agent
          image: agent:1
          ports:
            - containerPort: 9100
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: frontend
  labels: {app: guestbook, tier: frontend}
spec:
  replicas: 3
  selector:
    matchLabels: {tier: frontend}
  template:
    metadata:
      labels: {tier: frontend}
    spec:
      containers:
        - name: php-redis
          image: us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5
---
apiVersion: v1
kind: ReplicationController
metadata:
  name: nginx
spec:
  replicas: 3
  selector: {app: old-nginx}
  template:
    metadata:
      labels: {app: old-nginx}
    spec:
      containers:
        - name: nginx
          image: nginx
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: PodTemplate
metadata:
  name: template
template:
  metadata:
    labels: {app: template}
  spec:
    containers:
      - name: one
        image: one:1
---
apiVersion: batch/v1
kind: Job
metadata:
  name: pi
spec:
  template:
    spec:
      containers:
        - name: pi
          image: perl:5.34.0
          command: [perl, "-Mbignum=bpi", -wle, "print bpi(2000)"]
      restartPolicy: Never
  backoffLimit: 4
---
apiVersion: batch/v1
kind: Job
metadata:
  name: indexed-job
spec:
  completions: 5
  parallelism: 3
  completionMode: Indexed
  backoffLimitPerIndex: 1
  maxFailedIndexes: 5
  ttlSecondsAfterFinished: 100
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes:
          containerName: worker
          operator: In
          values: [42]
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: worker
          image: docker.io/library/busybox
          command: [rev, /input/data.txt]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: leader-job
spec:
  parallelism: 10
  completions: 10
  completionMode: Indexed
  suspend: true
  activeDeadlineSeconds: 600
  successPolicy:
    rules:
      - succeededIndexes: "0,2-3"
        succeededCount: 1
  template:
    spec:
      containers:
        - name: main
          image: python:3.13
      restartPolicy: OnFailure
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: hello
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          containers:
            - name: hello
              image: busybox:1.28
              imagePullPolicy: IfNotPresent
              command: [/bin/sh, -c, "date; echo Hello from the Kubernetes cluster"]
          restartPolicy: OnFailure
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: zoned
spec:
  schedule: "0 3 * * 1-5"
  timeZone: Etc/UTC
  concurrencyPolicy: Replace
  startingDeadlineSeconds: 200
  successfulJobsHistoryLimit: 0
  jobTemplate:
    metadata:
      labels: {job: nightly}
    spec:
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: nightly
              image: nightly:3
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: php-apache
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: php-apache}
  minReplicas: 1
  maxReplicas: 10
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 50}
    - type: Pods
      pods:
        metric: {name: packets-per-second}
        target: {type: AverageValue, averageValue: 1k}
    - type: Object
      object:
        metric: {name: requests-per-second}
        describedObject: {apiVersion: networking.k8s.io/v1, kind: Ingress, name: main-route}
        target: {type: Value, value: 10k}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: careful
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}
  maxReplicas: 4
  behavior:
    scaleDown:
      stabilizationWindowSeconds: 60
      policies:
        - {type: Pods, value: 4, periodSeconds: 60}
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata:
  name: short
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: frontend}
  maxReplicas: 10
  targetCPUUtilizationPercentage: 50
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk-pdb
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: zk}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: half
spec:
  minAvailable: 50%
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: half}
