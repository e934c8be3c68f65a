{{/* Selects the Pods of this release. */}}
{{- define "binnacle.selector" -}}
app.kubernetes.io/name: binnacle
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The configuration file, which is the same for all servers. Each finds itself in the list by its Pod's name. */}}
{{- define "binnacle.config" -}}
{{- $name := .Release.Name }}
{{- $service := printf "%s.%s.svc" $name .Release.Namespace }}
{{- $servers := list }}
{{- range until (int .Values.replicas) }}
{{- $servers = append $servers (printf "%s-%d.%s-peers.%s.svc.%s" $name . $name $.Release.Namespace $.Values.clusterDomain) }}
{{- end }}
{{- $names := list $name (printf "%s.%s" $name .Release.Namespace) $service (printf "%s.%s" $service .Values.clusterDomain) }}
{{- $config := dict
  "data-dir" "/var/lib/binnacle/data"
  "servers" $servers
  "cluster-secret-file" "/etc/binnacle/secrets/cluster-secret"
  "tls-san" (concat $names .Values.tlsSans)
  "shutdown-delay-duration" (printf "%ds" (int .Values.shutdownDelaySeconds)) }}
{{- if .Values.backups.enabled }}
{{- $_ := set $config "backup-dir" "/var/backups/binnacle/scheduled" }}
{{- $_ := set $config "backup-key-file" "/etc/binnacle/secrets/backup-key" }}
{{- $_ := set $config "backup-interval" .Values.backups.interval }}
{{- $_ := set $config "backup-keep" (int .Values.backups.keep) }}
{{- else }}
{{- $_ := set $config "scheduled-backups" false }}
{{- end }}
{{- toYaml (mergeOverwrite $config .Values.config) }}
{{- end }}

{{/* The spec of a PersistentVolumeClaim, from values with a size and a storageClass. */}}
{{- define "binnacle.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .storageClass }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .size | quote }}
{{- end }}
