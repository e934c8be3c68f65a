# Without controllers, as admission.md wants it for its quota.
quietly binnacle dev --data-dir DATA --controllers='-*' --scheduler=false --nodes 0

# Prometheus goes first: it takes five seconds to find its targets.
page monitoring
run 'create serviceaccount prometheus'
save 'scrape_configs' prometheus.yml
echo 'global: {scrape_interval: 2s}' >> prometheus.yml
cp DATA/pki/ca.crt "$DOCS/monitoring/alerts.yaml" .
quietly until-ready 'ready to receive' prometheus --config.file=prometheus.yml --storage.tsdb.path=tsdb

page server-side-apply
run 'cat > settings.yaml'
run 'field-manager=shaper'
printed 'manager: shaper'
failing=1 run 'field-manager=painter'
sample 'Apply failed with 1 conflict: conflict with "kubectl": .data.color'
run 'curl'
prints '{"color":"red","mine":"yes","shape":"round","size":"1"}' kubectl get configmap settings -o 'jsonpath={.data}'

page admission
run 'approver-of-example'
quietly kubectl create clusterrolebinding approver --clusterrole=approver-of-example --user=approver
quietly openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout web.key -subj /CN=web -out web.csr
for signer in example.com example.org; do
  quietly kubectl create -f - <<< "{\"apiVersion\": \"certificates.k8s.io/v1\", \"kind\": \"CertificateSigningRequest\",
    \"metadata\": {\"name\": \"$signer\"},
    \"spec\": {\"request\": \"$(base64 -w0 web.csr)\", \"signerName\": \"$signer/web\", \"usages\": [\"client auth\"]}}"
done
quietly kubectl --as approver certificate approve example.com
refuses 'not permitted to approve' kubectl --as approver certificate approve example.org
run 'kind: LimitRange'
printed '{"limits":{"cpu":"200m"},"requests":{"cpu":"100m"}}'
failing=1 run 'create quota'
printed 'exceeded quota: few, requested: configmaps=1, used: configmaps=2, limited: configmaps=2'

page admission-policies
failing=1 run 'few-replicas'
printed "with binding 'few-replicas' denied request: at most 5 replicas, not 9"

page pod-security
failing=1 run '--privileged'
printed 'violates PodSecurity "baseline:latest": privileged'
run 'enforce=restricted'
printed 'existing pods in namespace "team" violate'
run 'enforce=privileged'
quietly kubectl run -n shop root --image=busybox --privileged

# Nothing listens where the webhook should be, which is the trouble that the page mends.
page admission-webhooks
run 'kind: ValidatingWebhookConfiguration' "BASE64 OF THE AUTHORITY'S CERTIFICATE=$(base64 -w0 ca.crt)"
quietly kubectl label namespace shop checked=yes
eventually refuses 'failed calling webhook "configmaps.example.com"' kubectl create configmap -n shop one --dry-run=server
run 'grep apiserver_admission_webhook'
printed 'configmaps.example.com'
run 'kubectl delete' NAME=example
eventually quietly kubectl create configmap -n shop one

page custom-resources
cp "$DOCS/../examples/website-operator/config/crd/example.com_websites.yaml" crds.yaml
run 'crds.yaml'
quietly kubectl create --validate=false -f - <<< '{"apiVersion": "example.com/v1", "kind": "Website",
  "metadata": {"name": "shop", "finalizers": ["example.com/kept"]}, "spec": {"html": "hello"}}'
quietly kubectl delete crd websites.example.com --wait=false
eventually prints 'Terminating' kubectl get crd websites.example.com -o 'jsonpath={.status.conditions}'
run 'kubectl get KIND' KIND=websites NAME=websites.example.com
printed 'shop'
printed 'CustomResource deletion is in progress'

page flow-control
run 'grep -i pf-'
printed "$(kubectl get flowschema exempt -o 'jsonpath=Flowschema-Uid: {.metadata.uid}')"
run 'dump_priority_levels'
printed 'workload-low'

page nodes
failing=1 run 'kind: Node'
failing=2 run 'kubectl patch node far'

# No server is behind it; KubectlAggregatedIT has one.
page aggregation
failing=1 run 'kind: APIService' "LS0tLS1CRUdJTi...=$(base64 -w0 ca.crt)" 'kubectl wait=kubectl wait --timeout 1s'
run 'describe apiservice'
printed 'ServiceNotFound'

query() { curl --silent --fail http://127.0.0.1:9090/api/v1/"$1"; }
eventually prints '"job":"apiserver"' query 'query?query=apiserver_request_total'
eventually prints '"job":"etcd"' query 'query?query=etcd_server_has_leader'
prints '"alerting"' query rules
