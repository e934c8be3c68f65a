quietly binnacle dev --data-dir DATA --controllers='-*' --scheduler=false --nodes 0

# Server-side apply.
settings() { echo "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"settings\"}, \"data\": $1}"; }
apply() { kubectl apply --server-side "${@:2}" -f - <<< "$(settings "$1")"; }
quietly apply '{"color": "blue", "size": "1"}'
quietly apply '{"shape": "round"}' --field-manager=shaper
prints 'manager: shaper' kubectl get configmap settings --show-managed-fields -o yaml
refuses 'Apply failed with 1 conflict: conflict with "kubectl": .data.color' apply '{"color": "red"}' --field-manager=painter
quietly apply '{"color": "red"}' --field-manager=painter --force-conflicts
quietly kubectl proxy --port 8001
quietly curl --fail -X PATCH -H 'Content-Type: application/apply-patch+yaml' -d "$(settings '{mine: "yes"}')" \
  'http://127.0.0.1:8001/api/v1/namespaces/default/configmaps/settings?fieldManager=me'
prints '{"color":"red","mine":"yes","shape":"round","size":"1"}' kubectl get configmap settings -o 'jsonpath={.data}'

page guides/custom-resources
cp "$DOCS/../examples/website-operator/config/crd/example.com_websites.yaml" crds.yaml
run 'crds.yaml'
quietly kubectl create --validate=false -f - <<< '{"apiVersion": "example.com/v1", "kind": "Website",
  "metadata": {"name": "shop", "finalizers": ["example.com/kept"]}, "spec": {"html": "hello"}}'

# The CRD gets a second version. Nothing listens at the webhook's address, so conversion fails as the page shows.
quietly kubectl patch crd websites.example.com --type json --patch '[
  {"op": "copy", "from": "/spec/versions/0", "path": "/spec/versions/1"},
  {"op": "replace", "path": "/spec/versions/1/name", "value": "v2"},
  {"op": "replace", "path": "/spec/versions/1/storage", "value": false}]'
run 'openssl req'
run 'strategy: Webhook'
eventually refuses 'conversion webhook for' kubectl get websites.v2.example.com shop
failing=1 run 'websites.v2.example.com'
sample 'conversion webhook for example.com/v1, Kind=Website failed: '
quietly kubectl patch crd websites.example.com --type merge --patch '{"spec": {"conversion": {"strategy": "None", "webhook": null}}}'
eventually quietly kubectl get websites.v2.example.com shop

quietly kubectl delete crd websites.example.com --wait=false
eventually prints 'Terminating' kubectl get crd websites.example.com -o 'jsonpath={.status.conditions}'
prints 'shop' kubectl get websites --all-namespaces
prints 'CustomResource deletion is in progress' kubectl get crd websites.example.com \
  -o 'jsonpath={.status.conditions[?(@.type=="Terminating")].message}'

# No server is behind the APIService; KubectlAggregatedIT has one.
failing=1 run 'kind: APIService' "LS0tLS1CRUdJTi...=$(base64 -w0 DATA/pki/ca.crt)" 'kubectl wait=kubectl wait --timeout 1s'
run 'describe apiservice'
printed 'ServiceNotFound'
quietly kubectl delete apiservice v1.toys.example.com

page guides/real-nodes
quietly kubectl create -f - <<< '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "far"}}'
quietly kubectl create -f - <<< '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
  "spec": {"nodeName": "far", "containers": [{"name": "web", "image": "nginx"}]}}'
explained 'no preferred addresses found' kubectl logs web
quietly kubectl patch node far --subresource=status -p '{"status": {
  "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}], "daemonEndpoints": {"kubeletEndpoint": {"Port": 1}}}}'
explained 'dial tcp ADDRESS:PORT: connect: connection refused' kubectl logs web
explained 'dial tcp ADDRESS:PORT: connect: connection refused' kubectl exec web -- ls
stop

# kubectl stands in for the kubelet.
quietly binnacle dev --data-dir DATA --authorization-mode Node,RBAC --nodes 0
run 'output kubelet.conf' NAME=far
quietly env KUBECONFIG=kubelet.conf kubectl get node far
refuses 'Forbidden' env KUBECONFIG=kubelet.conf kubectl get secrets
stop
