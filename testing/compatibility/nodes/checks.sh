# shellcheck shell=bash disable=SC2016 # quoted commands are expanded in pods and on nodes
# A workload and checks for a cluster that cluster.sh creates.

# shellcheck source=testing/compatibility/nodes/cluster.sh
source "$(dirname "${BASH_SOURCE[0]}")/cluster.sh"

# expect WHAT EXPECTED ACTUAL
expect() {
  [ "$2" = "$3" ] || fail "$1: expected \"$2\", but got \"$3\""
  echo "ok: $1"
}

# fields KIND PATH [FLAG]...: prints a field of each object, sorted, on one line.
fields() {
  kubectl get "$1" --output "jsonpath={range .items[*]}{$2}{'\n'}{end}" "${@:3}" | sort | xargs
}

deploy_web() {
  kubectl create --filename "$(dirname "${BASH_SOURCE[0]}")/web.yaml"
  kubectl rollout status deployment/web --timeout 5m
  kubectl wait pod/client --for condition=Ready --timeout 5m
}

both_replicas_respond() {
  [ "$(kubectl exec client -- sh -c 'for i in $(seq 20); do wget -q -O - http://web; done' | sort --unique | xargs)" = \
    "$(fields pods .metadata.name --selector app=web)" ]
}

# Starts the pod "traffic", which logs each response of the Service, or "failed".
start_traffic() {
  kubectl run traffic --image registry.test/busybox:1 -- \
    sh -c 'while true; do wget -q -O - http://web || echo failed; sleep 0.5; done'
  kubectl wait pod/traffic --for condition=Ready --timeout 5m
}

# serves_signed_certificate NODE
serves_signed_certificate() {
  openssl s_client -connect "${ADDRESSES[$1]}:10250" -CAfile a/pki/ca.crt -verify_ip "${ADDRESSES[$1]}" \
    -verify_return_error < /dev/null
}

# restart_kubelet NODE
restart_kubelet() {
  on_node "$1" sh -c 'kill "$(pidof kubelet)"'
}
