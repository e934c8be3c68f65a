#!/bin/bash
# Disturbs three servers behind HAProxy while a pod sends requests to a Service. RealNodesFailoverIT runs it; see README.md.
set -euo pipefail
# shellcheck source=testing/compatibility/nodes/checks.sh
source "$(dirname "$(readlink -f "$0")")/checks.sh"

# Longer than the 50 seconds after which a silent node becomes NotReady.
GRACE_SECONDS=65

# Prints what changes when a pod is restarted or replaced, or when a node has been NotReady.
workload_state() {
  kubectl get pods --all-namespaces --no-headers --output \
    'custom-columns=:.metadata.name,:.metadata.uid,:.metadata.deletionTimestamp,:.status.containerStatuses[*].containerID'
  kubectl get nodes --no-headers --output \
    'custom-columns=:.metadata.name,:.spec.taints,:.status.conditions[?(@.type=="Ready")].lastTransitionTime'
}

# expect_undisturbed EVENT
expect_undisturbed() {
  local responses
  responses=$(kubectl logs traffic | wc --lines)
  sleep $GRACE_SECONDS
  expect "pods and nodes after $1" "$initial_state" "$(workload_state)"
  expect "failed requests after $1" "" "$(kubectl logs traffic | grep --invert-match '^web-')"
  (($(kubectl logs traffic | wc --lines) > responses)) || fail "the requests stopped after $1"
}

# renew_kubelet NODE: gives a kubelet the new CA and new certificates. With a bootstrap token instead of a client
# certificate, the kubelet would start without credentials, and could report NotReady for some seconds.
renew_kubelet() {
  local node=$1
  binnacle_on a kubeconfig create --user "system:node:$node" --group system:nodes \
    --server "https://${ADDRESSES[balancer]}:6443" --output "$node.kubeconfig"
  on_node "$node" cp "$PWD/$node.kubeconfig" /etc/kubernetes/kubelet.conf
  on_node "$node" cp "$PWD/a/pki/ca.crt" /etc/kubernetes/pki/ca.crt
  on_node "$node" rm /var/lib/kubelet/pki/kubelet-{client,server}-current.pem
  restart_kubelet "$node"
  await on_node "$node" test -e /var/lib/kubelet/pki/kubelet-server-current.pem
}

new_service_responds() {
  [[ $(kubectl exec client -- wget -q -O - http://added) == web-* ]]
}

create_cluster three-servers
deploy_web
await both_replicas_respond
start_traffic
await serves_signed_certificate node-1
await serves_signed_certificate node-2
expect "the servers whose addresses no kubelet may claim" '{"a":"10.0.0.1\na\n10.0.0.100","b":"10.0.0.2\nb\n10.0.0.100","c":"10.0.0.3\nc\n10.0.0.100"}' \
  "$(kubectl get configmap binnacle-server-addresses --namespace kube-system --output 'jsonpath={.data}')"
initial_state=$(workload_state)

leader=$(binnacle_on a member list | awk '$2 == "leader" {print $1}')
stop_server "$leader" KILL
await kubectl logs traffic
expect_undisturbed "the leader was killed"
start_member "$leader"

for server in a b c; do
  stop_server $server TERM
  start_member $server
done
expect_undisturbed "a rolling restart"

binnacle_on a certs rotate start
# Kubelets update the CA in volumes within 90 seconds. In kube-proxy and CoreDNS, client-go reads it every five minutes.
pods_trust_new_ca=$((SECONDS + 390))
binnacle_on a certs rotate switch
use_endpoint "${ADDRESSES[balancer]}"
for node in "${NODES[@]}"; do
  renew_kubelet "$node"
done
while ((SECONDS < pods_trust_new_ca)); do sleep 1; done
binnacle_on a certs rotate finish --unused-for 1m
# Open connections outlast the old CA, so make every client connect again.
for server in a b c; do
  stop_server $server TERM
  start_member $server
done
expect_undisturbed "a CA rotation"
kubectl expose deployment web --name added --port 80 --target-port 8080
await new_service_responds
echo "ok: kube-proxy and CoreDNS serve a new Service"
