# Pods as tutorials and operators write them: little is said, and much is left to the server.
apiVersion: v1
kind: Pod
metadata:
  name: plain
spec:
  containers:
    - name: web
      image: nginx:1.29
      ports:
        - containerPort: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: untagged
  labels: {env: test}
spec:
  containers:
    - name: web
      image: registry.example.com:5000/team/web
      command: [sh, -c, "echo The app is running && sleep 3600"]
    - name: latest
      image: web:latest
    - name: pinned
      image: web@sha256:4b2a0d1c3e5f60718293a4b5c6d7e8f90123456789abcdef0123456789abcdef
  restartPolicy: Never
---
apiVersion: v1
kind: Pod
metadata:
  name: probed
spec:
  containers:
    - name: probed
      image: registry.k8s.io/e2e-test-images/agnhost:2.40
      args: [liveness]
      livenessProbe:
        httpGet:
          path: /healthz
          port: 8080
          httpHeaders:
            - name: Custom-Header
              value: Awesome
        initialDelaySeconds: 3
        periodSeconds: 3
      readinessProbe:
        tcpSocket: {port: http}
        failureThreshold: 5
      startupProbe:
        exec:
          command: [cat, /tmp/healthy]
        failureThreshold: 30
      ports:
        - {name: http, containerPort: 8080}
        - {name: dns, containerPort: 5353, protocol: UDP}
      lifecycle:
        postStart:
          exec: {command: [/bin/sh, -c, "echo hello"]}
        preStop:
          httpGet: {path: /shutdown, port: http}
    - name: rpc
      image: registry.k8s.io/etcd:3.5.1-0
      livenessProbe:
        grpc: {port: 2379}
---
apiVersion: v1
kind: Pod
metadata:
  name: prepared
spec:
  initContainers:
    - name: init-myservice
      image: busybox:1.28
      command: [sh, -c, "until nslookup myservice; do sleep 2; done"]
    - name: logshipper
      image: alpine:3.22
      restartPolicy: Always
      command: [sh, -c, "tail -F /opt/logs.txt"]
      volumeMounts:
        - {name: data, mountPath: /opt}
  containers:
    - name: myapp
      image: alpine:3.22
      command: [sh, -c, "while true; do echo logging >> /opt/logs.txt; sleep 1; done"]
      volumeMounts:
        - {name: data, mountPath: /opt}
  volumes:
    - name: data
      emptyDir: {}
---
apiVersion: v1
kind: Pod
metadata:
  name: placed
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values: [antarctica-east1, antarctica-west1]
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 1
          preference:
            matchExpressions:
              - {key: another-node-label-key, operator: Exists}
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            labelSelector:
              matchLabels: {security: S2}
            topologyKey: topology.kubernetes.io/zone
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {foo: bar}
  tolerations:
    - key: example-key
      operator: Exists
      effect: NoSchedule
    - key: soon
      operator: Equal
      value: gone
      effect: NoExecute
      tolerationSeconds: 3600
  nodeSelector: {disktype: ssd}
  containers:
    - name: with-node-affinity
      image: registry.k8s.io/pause:3.8
---
apiVersion: v1
kind: Pod
metadata:
  name: confined
spec:
  securityContext:
    runAsUser: 1000
    runAsGroup: 3000
    fsGroup: 2000
    fsGroupChangePolicy: OnRootMismatch
    supplementalGroups: [4000]
    seccompProfile: {type: RuntimeDefault}
    sysctls:
      - {name: kernel.shm_rmid_forced, value: "0"}
  hostUsers: false
  automountServiceAccountToken: false
  containers:
    - name: sec-ctx-demo
      image: busybox:1.28
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          add: [NET_ADMIN, SYS_TIME]
          drop: [ALL]
---
apiVersion: v1
kind: Pod
metadata:
  name: informed
  annotations: {build: two}
spec:
  serviceAccountName: default
  containers:
    - name: client
      image: registry.k8s.io/busybox:1.27
      resources:
        requests: {memory: 32Mi, cpu: 125m}
        limits: {memory: 64Mi, cpu: 250m}
      env:
        - name: MY_NODE_NAME
          valueFrom:
            fieldRef: {fieldPath: spec.nodeName}
        - name: MY_CPU_REQUEST
          valueFrom:
            resourceFieldRef: {containerName: client, resource: requests.cpu}
        - name: SPECIAL_LEVEL_KEY
          valueFrom:
            configMapKeyRef: {name: special-config, key: special.how}
        - name: SECRET_USERNAME
          valueFrom:
            secretKeyRef: {name: backend-user, key: backend-username, optional: true}
      envFrom:
        - prefix: CONFIG_
          configMapRef: {name: special-config}
        - secretRef: {name: test-secret}
      volumeMounts:
        - {name: podinfo, mountPath: /etc/podinfo}
        - {name: all-in-one, mountPath: /projected-volume, readOnly: true}
  volumes:
    - name: podinfo
      downwardAPI:
        items:
          - path: labels
            fieldRef: {fieldPath: metadata.labels}
          - path: cpu_limit
            resourceFieldRef: {containerName: client, resource: limits.cpu, divisor: 1m}
    - name: all-in-one
      projected:
        sources:
          - secret:
              name: mysecret
              items:
                - {key: username, path: my-group/my-username}
          - configMap:
              name: myconfigmap
              items:
                - {key: config, path: my-group/my-config, mode: 511}
          - serviceAccountToken: {path: token}
          - downwardAPI:
              items:
                - path: name
                  fieldRef: {fieldPath: metadata.name}
---
apiVersion: v1
kind: Pod
metadata:
  name: stored
spec:
  containers:
    - name: test
      image: busybox:1.28
      volumeMounts:
        - {name: config-vol, mountPath: /etc/config}
        - {name: secret-volume, mountPath: /etc/secret-volume, readOnly: true}
        - {name: host, mountPath: /host, mountPropagation: HostToContainer}
        - {name: claimed, mountPath: /claimed, subPath: one}
  volumes:
    - name: config-vol
      configMap:
        name: log-config
        items:
          - {key: log_level, path: log_level.conf}
    - name: secret-volume
      secret: {secretName: test-secret}
    - name: host
      hostPath: {path: /data/foo}
    - name: claimed
      persistentVolumeClaim: {claimName: myclaim}
    - name: scratch
      ephemeral:
        volumeClaimTemplate:
          metadata:
            labels: {type: my-frontend-volume}
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: scratch-storage-class
            resources:
              requests: {storage: 1Gi}
    - name: cache
      emptyDir: {medium: Memory, sizeLimit: 500Mi}
    - name: share
      nfs: {server: nfs.example.com, path: /}
    - name: disk
      iscsi:
        targetPortal: 10.0.2.15:3260
        iqn: iqn.2001-04.com.example:storage.kube.sys1.xyz
        lun: 0
    - name: inline
      csi:
        driver: inline.storage.kubernetes.io
        volumeAttributes: {foo: bar}
---
apiVersion: v1
kind: Pod
metadata:
  name: networked
spec:
  hostNetwork: true
  dnsPolicy: None
  dnsConfig:
    nameservers: [192.0.2.1]
    searches: [ns1.svc.cluster-domain.example]
    options:
      - {name: ndots, value: "2"}
      - name: edns0
  hostAliases:
    - ip: 127.0.0.1
      hostnames: [foo.local, bar.local]
  hostname: busybox-1
  subdomain: busybox-subdomain
  terminationGracePeriodSeconds: 60
  priorityClassName: system-node-critical
  readinessGates:
    - conditionType: www.example.com/feature-1
  containers:
    - name: test
      image: nginx
      ports:
        - containerPort: 80
