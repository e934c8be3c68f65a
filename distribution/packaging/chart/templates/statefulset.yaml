{{- $hasOwnBackupVolumes := and .Values.backups.enabled (not .Values.backups.existingClaim) }}
{{- /* Kubernetes forbids a change of the claim templates, so a release keeps those that it has. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $hasTemplate := eq (len .spec.volumeClaimTemplates) 2 }}
{{- if and $hasOwnBackupVolumes (not $hasTemplate) }}
{{- fail "this release was installed without backup volumes, and a StatefulSet cannot add them; set backups.existingClaim" }}
{{- end }}
{{- $hasOwnBackupVolumes = $hasTemplate }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{- include "binnacle.selector" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-peers
  # No server is ready before others run. With guardRollouts, updates go one by one even if a server is down.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "binnacle.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "binnacle.selector" . | nindent 8 }}
      annotations:
        checksum/config: {{ include "binnacle.config" . | sha256sum | quote }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The delay, a minute for running writes, and time to close the store.
      terminationGracePeriodSeconds: {{ add .Values.shutdownDelaySeconds 80 }}
      imagePullSecrets: {{- toYaml .Values.image.pullSecrets | nindent 8 }}
      nodeSelector: {{- toYaml .Values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml .Values.tolerations | nindent 8 }}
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
          matchLabels: {{- include "binnacle.selector" . | nindent 12 }}
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {{- include "binnacle.selector" . | nindent 12 }}
      containers:
      - name: binnacle
        image: {{ printf "%s:%s" (required "set image.repository" .Values.image.repository) (toString (.Values.image.tag | default .Chart.AppVersion)) | quote }}
        args: [server]
        env:
        - name: BINNACLE_CONFIG
          value: /etc/binnacle/config/binnacle.yaml
        # A Pod that comes back has another address, and Java would remember the old one for 30 seconds.
        - name: BINNACLE_JAVA_OPTIONS
          value: -XX:MaxRAMPercentage=60 -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1
        ports:
        - name: https
          containerPort: 6443
        - name: peer
          containerPort: 2380
        # /livez succeeds while the store loads or waits for a quorum, which a restart would not fix.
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
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        resources: {{- toYaml .Values.resources | nindent 10 }}
        volumeMounts:
        - {name: data, mountPath: /var/lib/binnacle}
        - {name: config, mountPath: /etc/binnacle/config, readOnly: true}
        - {name: secrets, mountPath: /etc/binnacle/secrets, readOnly: true}
        - {name: tmp, mountPath: /tmp}
        {{- if .Values.backups.enabled }}
        - {name: {{ .Values.backups.existingClaim | empty | ternary "backups" "shared-backups" }}, mountPath: /var/backups/binnacle}
        {{- end }}
      volumes:
      - name: config
        configMap:
          name: {{ .Release.Name | quote }}
      - name: secrets
        secret:
          secretName: {{ .Values.existingSecret | default .Release.Name | quote }}
          defaultMode: 0440
      - name: tmp
        emptyDir: {}
      {{- if and .Values.backups.enabled .Values.backups.existingClaim }}
      - name: shared-backups
        persistentVolumeClaim:
          claimName: {{ .Values.backups.existingClaim | quote }}
      {{- end }}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec: {{- include "binnacle.claim" .Values.persistence | nindent 6 }}
  {{- if $hasOwnBackupVolumes }}
  - metadata:
      name: backups
    spec: {{- include "binnacle.claim" .Values.backups | nindent 6 }}
  {{- end }}
