{{- if not .Values.existingSecret }}
{{- $existing := (lookup "v1" "Secret" .Release.Namespace .Release.Name).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name | quote }}
  labels: {{- include "binnacle.selector" . | nindent 4 }}
  annotations:
    # The volumes outlive the release, and the backups cannot be read without their key.
    helm.sh/resource-policy: keep
# Under "helm template", the lookup finds nothing. Applying that output must fail instead of replacing the keys.
immutable: true
data:
  {{- range list "cluster-secret" "backup-key" }}
  {{ . }}: {{ get $existing . | default (randBytes 32 | b64enc) | quote }}
  {{- end }}
{{- end }}
