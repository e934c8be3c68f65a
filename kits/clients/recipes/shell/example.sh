#!/usr/bin/env bash
# Run this script with `binnacle with-cluster -- ./example.sh`. It needs kubectl and curl.
set -euo pipefail
: "${BINNACLE_CONTROL_URL:?run this script with binnacle with-cluster}"

# Usage: control PATH [JSON]
# The token goes through standard input, because other users can read a process's arguments.
control() {
  curl --silent --show-error --fail-with-body --max-time 120 --noproxy '*' --header @- ${2:+--json "$2"} \
    "$BINNACLE_CONTROL_URL/v1/control-planes/default/$1" <<< "Authorization: Bearer $BINNACLE_CONTROL_TOKEN"
}

# The inherited KUBECONFIG can be that of a real cluster, for example under `binnacle envtest`.
KUBECONFIG=$(mktemp)
export KUBECONFIG
trap 'rm -f "$KUBECONFIG"' EXIT
if ! control kubeconfig > "$KUBECONFIG"; then
  echo 'run this script with binnacle with-cluster' >&2
  exit 1
fi

kubectl create cronjob backup --image=example.com/backup:1 --schedule='@every 1h'
control clock/advance '{"seconds": 3660}'
kubectl get jobs --output=name | grep backup

control faults '{"verb": "delete", "resource": "cronjobs.batch", "times": 1, "effect": {"type": "Refuse", "status": 409}}'
if kubectl delete cronjob backup; then
  echo 'expected a conflict' >&2
  exit 1
fi
kubectl delete cronjob backup
