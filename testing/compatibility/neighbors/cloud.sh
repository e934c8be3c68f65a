#!/bin/bash
# Runs a cloud-controller-manager, as docs/guides/clouds-and-autoscalers.md describes.
set -euo pipefail
# shellcheck source=testing/compatibility/neighbors/common.sh
source "$(dirname "$(readlink -f "$0")")/common.sh"

start_cloud_controller() {
  CLOUD=cloud cloudcontroller --cloud-provider directory --kubeconfig "$KUBECONFIG" --secure-port 0 --allow-untagged-cloud --configure-cloud-routes=false \
    --leader-elect-lease-duration 5s --leader-elect-renew-deadline 4s --node-monitor-period 1s >> cloud.log 2>&1 &
  controller=$!
}

mkdir cloud
# shellcheck disable=SC2119 # no flags
start_binnacle
await kubectl get serviceaccount default
start_cloud_controller

touch cloud/machine-one
kubectl create --filename - << YAML
apiVersion: v1
kind: Node
metadata: {name: one}
spec:
  taints: [{key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}]
status:
  allocatable: {cpu: "4", memory: 8Gi, pods: "110"}
  conditions: [{type: Ready, status: "True"}]
YAML
kubectl run web --image web
see "the node has the cloud's ID, zone and address" has node/one \
  '{.spec.providerID} {.metadata.labels.topology\.kubernetes\.io/zone} {.status.addresses[0].address}' \
  'directory://one west 192.0.2.10'
see "a pod is scheduled once the node is initialized" has pod/web '{.spec.nodeName}' one

kubectl create service loadbalancer web --tcp 80
see "the Service has the cloud's address" has service/web '{.status.loadBalancer.ingress[*].ip}' 198.51.100.7

kill $controller
wait $controller || true
kubectl delete service web --wait=false
# By the time that Binnacle has reconciled a later Service, it has seen that deletion.
kubectl expose pod web --name later --port 80
await kubectl get endpoints later
see "the finalizer waits for the cloud" has service/web '{.metadata.finalizers[*]}' service.kubernetes.io/load-balancer-cleanup
start_cloud_controller
see "the Service is deleted" is_gone service/web
see "so is its load balancer" test ! -e cloud/balancer-web

rm cloud/machine-one
kubectl patch node one --subresource status --patch '{"status": {"conditions": [{"type": "Ready", "status": "False"}]}}'
see "the node of a deleted machine is deleted" is_gone node/one
