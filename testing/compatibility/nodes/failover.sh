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

# stop_server NAME SIGNAL
stop_server() {
  kill "-$2" "$(< "$1.pid")"
  wait "$(< "$1.pid")" || true
}

create_cluster three-servers
deploy_web
await both_replicas_respond
kubectl run traffic --image registry.test/busybox:1 -- \
  sh -c 'while true; do wget -q -O - http://web || echo failed; sleep 0.5; done'
kubectl wait pod/traffic --for condition=Ready --timeout 5m
await serves_signed_certificate node-1
await serves_signed_certificate node-2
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
