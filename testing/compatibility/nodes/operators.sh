#!/bin/bash
# Runs cert-manager, an operator and metrics-server in pods. RealNodesOperatorsIT runs it; see README.md.
#
# Usage: operators.sh CERT_MANAGER_SOURCES METRICS_SERVER_SOURCES
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=testing/compatibility/nodes/checks.sh
source "$here/checks.sh"
cert_manager=$1 metrics_server=$2

install_cert_manager() {
  # What cert-manager's release build does to its chart.
  cp -r --no-preserve=mode "$cert_manager/deploy/charts/cert-manager" chart
  mv chart/Chart.template.yaml chart/Chart.yaml
  cp "$cert_manager"/deploy/crds/*.yaml chart/templates
  helm install cert-manager ./chart --namespace cert-manager --create-namespace --wait --timeout 5m --values - << YAML
image: {repository: registry.test/cert-manager-controller, tag: "1"}
webhook: {image: {repository: registry.test/cert-manager-webhook, tag: "1"}}
cainjector: {image: {repository: registry.test/cert-manager-cainjector, tag: "1"}}
startupapicheck: {enabled: false}
YAML
}

# boat VERSION NAME SPEC [FLAG]...
boat() {
  kubectl apply --filename - "${@:4}" <<< "{apiVersion: harbor.example.com/$1, kind: Boat, metadata: {name: $2}, spec: $3}"
}

# spec_of VERSION NAME
spec_of() {
  kubectl get "boats.$1.harbor.example.com" "$2" --output 'jsonpath={.spec}'
}

# Prints the certificate that cert-manager has issued to the operator.
webhook_certificate() {
  kubectl get secret webhook-server-cert --namespace harbor --output 'jsonpath={.data.tls\.crt}' | base64 --decode
}

check_operator() {
  # cert-manager's own webhook rejects the Issuer until cainjector has written its CA.
  await kubectl apply --filename "$here/operator.yaml"
  kubectl rollout status deployment/operator --namespace harbor --timeout 5m
  expect "the subject of the webhook certificate" subject= "$(webhook_certificate | openssl x509 -noout -subject)"
  await boat v1beta1 ann '{title: Ann}'
  expect "conversion to v1, and defaulting" '{"crew":2,"name":"Ann"}' "$(spec_of v1 ann)"
  expect "conversion to v1beta1" '{"crew":2,"title":"Ann"}' "$(spec_of v1beta1 ann)"
  expect "validation" 'denied the request: a boat needs a name' "$(boat v1 nameless '{}' 2>&1 | grep --only-matching 'denied.*')"
  await kubectl get configmap ann
  echo "ok: the operator reconciles"

  kubectl delete secret webhook-server-cert --namespace harbor
  await webhooks_use_new_certificate
  echo "ok: the webhooks work after cert-manager has replaced their certificate"

  kubectl patch boat ann --type merge --patch '{"spec": {"crew": -1}}'
  kubectl delete boat ann
  kubectl wait configmap/ann --for delete --timeout 5m
  echo "ok: the ConfigMap is deleted with its owner"
}

# The new certificate is self-signed too, so the old one does not verify against the new bundles.
webhooks_use_new_certificate() {
  local certificate
  certificate=$(webhook_certificate | base64 --wrap 0)
  [ -n "$certificate" ] &&
    [ "$(kubectl get crd boats.harbor.example.com --output 'jsonpath={..caBundle}')" = "$certificate" ] &&
    [ "$(kubectl get mutatingwebhookconfiguration harbor --output 'jsonpath={..caBundle}')" = "$certificate" ] &&
    boat v1beta1 bea '{title: Bea}' --dry-run=server
}

check_autoscaling() {
  # The chart's defaults verify the kubelets' certificates against the cluster CA.
  helm install metrics-server "$metrics_server/charts/metrics-server" --namespace kube-system --wait --timeout 5m \
    --set image.repository=registry.test/metrics-server --set-string image.tag=1
  await kubectl top node node-1
  await kubectl top node node-2
  echo "ok: kubectl top shows both nodes"

  kubectl create --filename "$here/autoscaled.yaml"
  await has_ready_replicas 3
  echo "ok: the HPA scales up under load"
  # The kubelet updates the volume, so the same pods become idle.
  kubectl patch configmap load --patch '{"data": {"state": "idle"}}'
  await has_ready_replicas 1
  echo "ok: the HPA scales down"
}

has_ready_replicas() {
  [ "$(kubectl get deployment autoscaled --output 'jsonpath={.status.readyReplicas}')" = "$1" ]
}

IMAGES+=("$CACHE"/operators/images/*.tar)
create_cluster one-server
install_cert_manager
check_operator
check_autoscaling
