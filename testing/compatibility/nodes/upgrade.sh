#!/bin/bash
# Follows docs/operations/kubernetes-upgrades.md from Kubernetes 1.36 to 1.37, while a pod sends requests to a Service.
# RealNodesUpgradeIT runs it; see README.md.
#
# Usage: upgrade.sh PROGRAMS NEWER_CACHE
#
# PROGRAMS has kubeadm and the kubelet of 1.37, and NEWER_CACHE has what prepare.sh has built for that version.
set -euo pipefail
# shellcheck source=testing/compatibility/nodes/checks.sh
source "$(dirname "$(readlink -f "$0")")/checks.sh"
export BINNACLE_KUBERNETES_VERSION=1.36
programs=$1
IMAGES+=("$2"/cluster/images/*.tar)
release=$("$programs/kubeadm" version --output short)

# Prints what changes when a pod of the workload is restarted or replaced.
workload_state() {
  kubectl get pods --no-headers --output \
    'custom-columns=:.metadata.name,:.metadata.uid,:.metadata.deletionTimestamp,:.status.containerStatuses[*].containerID'
  fields deployments .metadata.generation
}

# upgrade_node NODE: replaces the programs, as the packages would.
upgrade_node() {
  on_node "$1" ln -sf "$programs/kubeadm" /opt/bin/kubeadm
  # The check rejects cgroup v1.
  on_node "$1" kubeadm upgrade node --ignore-preflight-errors SystemVerification
  on_node "$1" ln -sf "$programs/kubelet" /opt/bin/kubelet
  restart_kubelet "$1"
  kubectl wait "node/$1" --for "jsonpath={.status.nodeInfo.kubeletVersion}=$release" --timeout 5m
  kubectl wait "node/$1" --for condition=Ready --timeout 5m
}

create_cluster three-servers
deploy_web
await both_replicas_respond
start_traffic
initial_state=$(workload_state)

binnacle_on a kubernetes upgrade 1.37 --dry-run
binnacle_on a kubernetes upgrade 1.37 --yes
for server in a b c; do
  stop_server $server TERM
  start_member $server
done
binnacle_on a kubernetes status
expect "the servers' version" "$release" "$(kubectl get --raw /version | grep --only-matching 'v1\.[0-9.]*')"

kubectl --namespace kube-system wait daemonset/kube-proxy --timeout 5m \
  --for "jsonpath={.spec.template.spec.containers[0].image}=registry.k8s.io/kube-proxy:$release"
kubectl --namespace kube-system rollout status daemonset/kube-proxy --timeout 5m
kubectl --namespace kube-system rollout status deployment/coredns --timeout 5m
for node in "${NODES[@]}"; do
  upgrade_node "$node"
done

await both_replicas_respond
expect "pods after the upgrade" "$initial_state" "$(workload_state)"
await kubectl logs traffic
responses=$(kubectl logs traffic)
[[ $responses == web-* ]] || fail "no responses: $responses"
expect "failed requests" "" "$(grep --invert-match '^web-' <<< "$responses")"
kubectl run added --image registry.test/busybox:1 -- sleep 1d
kubectl wait pod/added --for condition=Ready --timeout 5m
echo "ok: an upgraded kubelet starts a new pod"

if report=$(binnacle_on a kubernetes rollback 1.36 --dry-run 2>&1) || [[ $report != *node-1* ]]; then
  fail "the newer kubelets do not block a rollback: $report"
fi
echo "ok: the newer kubelets block a rollback"
