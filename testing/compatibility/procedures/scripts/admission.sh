# Without controllers, so that the script can write the status of a quota.
quietly binnacle dev --data-dir DATA --controllers='-*' --scheduler=false --nodes 0

page security/admission
quietly kubectl apply -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: approver-of-example}
rules:
- apiGroups: [certificates.k8s.io]
  resources: [certificatesigningrequests]
  verbs: [get, list, watch]
- apiGroups: [certificates.k8s.io]
  resources: [certificatesigningrequests/approval]
  verbs: [update]
- apiGroups: [certificates.k8s.io]
  resources: [signers]
  resourceNames: [example.com/*]
  verbs: [approve]
EOF
quietly kubectl create clusterrolebinding approver --clusterrole=approver-of-example --user=approver
quietly openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout web.key -subj /CN=web -out web.csr
for signer in example.com example.org; do
  quietly kubectl create -f - <<< "{\"apiVersion\": \"certificates.k8s.io/v1\", \"kind\": \"CertificateSigningRequest\",
    \"metadata\": {\"name\": \"$signer\"},
    \"spec\": {\"request\": \"$(base64 -w0 web.csr)\", \"signerName\": \"$signer/web\", \"usages\": [\"client auth\"]}}"
done
quietly kubectl --as approver certificate approve example.com
refuses 'not permitted to approve' kubectl --as approver certificate approve example.org

quietly kubectl create namespace team
quietly kubectl create quota -n team few --hard=configmaps=2
quietly kubectl patch quota -n team few --subresource=status --type=merge \
  -p '{"status":{"hard":{"configmaps":"2"},"used":{"configmaps":"1"}}}'
quietly kubectl create configmap -n team one
refuses 'exceeded quota: few, requested: configmaps=1, used: configmaps=2, limited: configmaps=2' \
  kubectl create configmap -n team two
quietly kubectl create -n team -f - <<< '{"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "usual"},
  "spec": {"limits": [{"type": "Container", "default": {"cpu": "200m"}, "defaultRequest": {"cpu": "100m"}, "max": {"cpu": "500m"}}]}}'
quietly kubectl run -n team web --image=nginx
prints '{"limits":{"cpu":"200m"},"requests":{"cpu":"100m"}}' kubectl get -n team pod web -o 'jsonpath={.spec.containers[0].resources}'

run 'create namespace shop'
failing=1 run '--privileged'
sample 'violates PodSecurity "baseline:latest": privileged'
quietly kubectl label --dry-run=server --overwrite namespace --all pod-security.kubernetes.io/enforce=restricted
printed 'existing pods in namespace "team" violate'
run 'enforce=privileged'
quietly kubectl run -n shop root --image=busybox --privileged

page security/dynamic-admission
run 'kind: ValidatingAdmissionPolicy'
eventually refuses 'denied request' kubectl create deployment web --image=nginx --replicas=9 --dry-run=server
failing=1 run '--replicas=9'
sample 'denied request: at most 5 replicas, not 9'
printed "with binding 'few-replicas'"

# Nothing listens at the webhook's address, which is the failure that the page troubleshoots.
run 'kind: ValidatingWebhookConfiguration' "CA_BUNDLE=$(base64 -w0 DATA/pki/ca.crt)"
quietly kubectl label namespace shop checked=yes
eventually refuses 'failed calling webhook "configmaps.example.com"' kubectl create configmap -n shop one --dry-run=server
quietly grep apiserver_admission_webhook <(kubectl get --raw /metrics)
printed 'configmaps.example.com'
run 'kubectl delete' NAME=example
eventually quietly kubectl create configmap -n shop one
