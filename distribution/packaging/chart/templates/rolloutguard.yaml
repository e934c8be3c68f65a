{{- /* "helm upgrade --reuse-values" leaves out a value that the installed chart did not have. */}}
{{- if ne (toString .Values.guardRollouts) "false" }}
{{- $name := printf "%s.%s.binnacle-rollouts" .Release.Name .Release.Namespace }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $isGuarded := lookup "admissionregistration.k8s.io/v1" "ValidatingAdmissionPolicyBinding" "" $name }}
{{- if and (not $isGuarded) (lt (int .status.readyReplicas) (int .spec.replicas)) }}
{{- fail "a server is not ready, and this upgrade could stop a second one before guardRollouts takes effect; wait until all Pods are ready, or set guardRollouts=false for this upgrade" }}
{{- end }}
{{- end }}
# With the policy Parallel, the StatefulSet controller replaces the last Pod even if an earlier one is down, and it
# ignores the PodDisruptionBudget. When this policy rejects the deletion, the controller tries again later.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name | quote }}
  labels: {{- include "binnacle.selector" . | nindent 4 }}
spec:
  # Each Pod of the release in turn. kube-apiserver stops refreshing most other kinds when their last policy is deleted.
  paramKind: {apiVersion: v1, kind: Pod}
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}
    objectSelector:
      matchLabels: {{- include "binnacle.selector" . | nindent 8 }}
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE]}
  matchConditions:
  - name: by-the-controller
    expression: >-
      request.userInfo.username in
      ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager']
  variables:
  - name: stopsReadyServer
    expression: >-
      !has(oldObject.metadata.deletionTimestamp) &&
      oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
  - name: isOtherReady
    expression: >-
      !has(params.metadata.deletionTimestamp) &&
      params.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
  validations:
  - expression: >-
      !variables.stopsReadyServer || variables.isOtherReady || params.metadata.name == oldObject.metadata.name
    messageExpression: >-
      'the rollout waits until ' + params.metadata.name + ' is ready, so that the servers keep their quorum'
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name | quote }}
  labels: {{- include "binnacle.selector" . | nindent 4 }}
spec:
  policyName: {{ $name | quote }}
  validationActions: [Deny]
  paramRef:
    namespace: {{ .Release.Namespace | quote }}
    selector:
      matchLabels: {{- include "binnacle.selector" . | nindent 8 }}
    parameterNotFoundAction: Allow
{{- end }}
