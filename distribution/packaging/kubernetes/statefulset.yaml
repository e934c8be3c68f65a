apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: binnacle
spec:
  replicas: 3
  serviceName: binnacle-peers
  # When all have stopped, the first is not ready before a second runs. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: binnacle
  template:
    metadata:
      labels:
        app.kubernetes.io/name: binnacle
      annotations:
        kubectl.kubernetes.io/default-container: binnacle
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        # Otherwise each start opens the keys in the volume to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: binnacle
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: binnacle
      initContainers:
      - name: entrance
        image: binnacle
        command: [/etc/binnacle/node.sh, wait]
        securityContext: &container-security
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        resources: &resources
          requests:
            cpu: 500m
            memory: 2Gi
          limits:
            memory: 2Gi
        volumeMounts: &mounts
        - name: data
          mountPath: /var/lib/binnacle
        - name: configuration
          mountPath: /etc/binnacle
          readOnly: true
        - name: entrance
          mountPath: /run/binnacle
        - name: tmp
          mountPath: /tmp
      containers:
      - name: binnacle
        image: binnacle
        command: [/etc/binnacle/node.sh, serve]
        env:
        - name: NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: BINNACLE_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        # The whole name, with the cluster's domain, is in the Pod's /etc/hosts before DNS knows it.
        - name: BINNACLE_ADVERTISE_ADDRESS
          value: $(BINNACLE_NAME).binnacle-peers.$(NAMESPACE).svc.cluster.local
        - name: BINNACLE_TLS_SAN
          value: binnacle,binnacle.$(NAMESPACE),binnacle.$(NAMESPACE).svc,binnacle.$(NAMESPACE).svc.cluster.local
        - name: BINNACLE_CONFIG
          value: /etc/binnacle/binnacle.yaml
        # A Pod that comes back has another address, and Java would remember the old one for 30 seconds.
        - name: BINNACLE_JAVA_OPTIONS
          value: -XX:MaxRAMPercentage=60 -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1
        ports:
        - name: https
          containerPort: 6443
        - name: peer
          containerPort: 2380
        # /livez answers while the store loads or waits for a quorum, which a restart would not mend.
        startupProbe:
          httpGet: {scheme: HTTPS, port: https, path: /livez}
          periodSeconds: 2
          timeoutSeconds: 5
          failureThreshold: 150
        livenessProbe:
          httpGet: {scheme: HTTPS, port: https, path: /livez}
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet: {scheme: HTTPS, port: https, path: /readyz}
          periodSeconds: 2
          timeoutSeconds: 5
          failureThreshold: 3
        # The Service stops sending clients here before the server stops.
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        securityContext: *container-security
        resources: *resources
        volumeMounts: *mounts
      volumes:
      - name: configuration
        configMap:
          name: binnacle
          defaultMode: 0555
      - name: entrance
        emptyDir:
          medium: Memory
      - name: tmp
        emptyDir: {}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
