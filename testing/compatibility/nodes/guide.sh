#!/bin/bash
# Follows docs/guides/real-nodes.md and checks the cluster. RealNodesIT runs it; see README.md.
set -euo pipefail
# shellcheck source=testing/compatibility/nodes/checks.sh
source "$(dirname "$(readlink -f "$0")")/checks.sh"

create_cluster one-server
expect "only the real nodes exist" "node-1 node-2" "$(fields nodes .metadata.name)"
expect "each node has a pod CIDR" "10.244.0.0/24 10.244.1.0/24" "$(fields nodes .spec.podCIDR)"
expect "the Service kubernetes has the default route's address" "${ADDRESSES[a]}" \
  "$(fields endpointslices '.endpoints[*].addresses[*]')"
expect "OIDC discovery has an address that pods can reach" "https://${ADDRESSES[a]}:6443/openid/v1/jwks" \
  "$(kubectl get --raw /.well-known/openid-configuration | grep --only-matching 'https://[^"]*/jwks')"
for node in "${NODES[@]}"; do
  await serves_signed_certificate "$node"
done

deploy_web
for pod in $(fields pods .metadata.name --selector app=web); do
  expect "logs of $pod" serving "$(kubectl logs "$pod")"
  expect "exec in $pod" input "$(kubectl exec --stdin "$pod" -- cat <<< input)"
done
await both_replicas_respond
echo "ok: both replicas respond through DNS and the Service"
expect "the load balancer is pending" '{}' "$(kubectl get service web --output 'jsonpath={.status.loadBalancer}')"

# A kubelet whose certificate the cluster CA did not sign shows that the server verifies it.
on_node node-2 sed -i 's/^serverTLSBootstrap: .*/serverTLSBootstrap: false/' /var/lib/kubelet/config.yaml
restart_kubelet node-2
rejects_node_2() {
  [[ $(kubectl get --raw /api/v1/nodes/node-2/proxy/healthz 2>&1) == *x509* ]]
}
await rejects_node_2
echo "ok: the server rejects a self-signed kubelet certificate"
