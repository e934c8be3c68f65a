#!/bin/bash
# Starts a control plane with three hollow nodes, and runs the end-to-end specs of Kubernetes on it; see README.md.
#
# Usage: run.sh binnacle|binnacle-kubemark|kube-apiserver parallel|serial RESULTS [FLAG OF THE SPECS]...
#
# Specs dial the addresses of pods and services. So this must run in namespaces of its own for network and processes,
# in an empty folder, with the Go programs on the PATH and the command that starts Binnacle in BINNACLE.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=testing/compatibility/specs/common.sh
source "$here/common.sh"
server=$1 stage=$2 results=$3
shift 3

# Kubelets and the endpoints of the Service `kubernetes` cannot have an address of the loopback range.
ADDRESS=198.51.100.1
NODES=3
export TMPDIR=$PWD/tmp KUBECONFIG=$PWD/data/admin.kubeconfig HOME=$PWD

start_binnacle() {
  # shellcheck disable=SC2086 # a command with its arguments
  $BINNACLE dev --data-dir data --bind-address $ADDRESS --config binnacle.yaml --authorization-mode Node,RBAC \
    --enable-admission-plugins NodeRestriction --enable-bootstrap-token-auth --kubelet-preferred-address-types InternalIP \
    "$@" > server.log 2>&1 &
  await grep 'binnacle is ready' server.log
}

# certificate NAME SUBJECT [EXTENSION]
certificate() {
  openssl req -x509 -newkey rsa:2048 -nodes -CA ca.crt -CAkey ca.key -keyout "$1.key" -out "$1.crt" -subj "$2" \
    -addext basicConstraints=CA:FALSE ${3:+-addext "$3"}
}

start_kube_apiserver() {
  {
    openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=kubernetes
    certificate server /CN=kube-apiserver "subjectAltName=IP:$ADDRESS"
    certificate admin /O=system:masters/CN=admin
    openssl genrsa -out sa.key
    kubectl config set-cluster local --server "https://$ADDRESS:6443" --certificate-authority ca.crt --embed-certs
    kubectl config set-credentials admin --client-certificate admin.crt --client-key admin.key --embed-certs
    kubectl config set-context local --cluster local --user admin
    kubectl config use-context local
  } > credentials.log 2>&1
  etcd --data-dir etcd --unsafe-no-fsync > etcd.log 2>&1 &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address $ADDRESS --advertise-address $ADDRESS \
    --tls-cert-file server.crt --tls-private-key-file server.key --client-ca-file ca.crt --allow-privileged \
    --authorization-mode Node,RBAC --enable-admission-plugins NodeRestriction --enable-bootstrap-token-auth \
    --service-cluster-ip-range 10.96.0.0/16 --service-account-issuer https://kubernetes.default.svc.cluster.local \
    --service-account-key-file sa.key --service-account-signing-key-file sa.key \
    --kubelet-client-certificate admin.crt --kubelet-client-key admin.key --kubelet-preferred-address-types InternalIP \
    > server.log 2>&1 &
  await kubectl get --raw /readyz
  kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
    --controllers "$CONTROLLERS" --kube-api-qps 200 --kube-api-burst 400 --use-service-account-credentials \
    --service-account-private-key-file sa.key --root-ca-file ca.crt \
    --cluster-signing-cert-file ca.crt --cluster-signing-key-file ca.key > controllers.log 2>&1 &
  kube-scheduler --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false > scheduler.log 2>&1 &
}

# The kubelet's own code, with a runtime whose containers run until they are stopped.
start_kubemark() {
  kubectl config view --flatten > kubelet.kubeconfig
  cp "$(command -v kubemark)" .
  for ((node = 0; node < NODES; node++)); do
    echo "$ADDRESS hollow-$node" >> hosts
    # It looks its address up by its name, and leaves the files of its pods in /tmp.
    unshare --mount sh -c 'mount -c --bind hosts /etc/hosts && mount -t tmpfs tmpfs /tmp && exec ./kubemark "$@"' - \
      --morph kubelet --name "hollow-$node" --kubeconfig kubelet.kubeconfig --use-host-image-service=false \
      --kubelet-port $((10250 + node)) --kubelet-read-only-port 0 --kube-api-qps 50 --kube-api-burst 100 \
      > "hollow-$node.log" 2>&1 &
  done
}

nodes_are_ready() {
  (($(kubectl get nodes --no-headers | grep --count ' Ready ') == NODES))
}

mkdir -p "$TMPDIR"
ip link set lo up
ip address add $ADDRESS/32 dev lo

# The cluster with kube-apiserver has no default StorageClass, Metrics API or ingress controller.
CONTROLLERS='*,bootstrap-signer-controller,token-cleaner-controller,-default-storage-class-controller,-hollow-metrics-controller'
CONTROLLERS+=',-hollow-ingress-controller'
case $server in
  binnacle)
    # Specs take the kubelet's usual port for granted.
    echo "controllers: {hollow-nodes: {address: $ADDRESS, port: 10250}}" > binnacle.yaml
    start_binnacle --controllers "$CONTROLLERS" --nodes $NODES
    kubectl create --filename "$here/container-times.yaml"
    ;;
  binnacle-kubemark)
    echo '{}' > binnacle.yaml
    start_binnacle --controllers "$CONTROLLERS" --nodes 0 --kubelet-insecure-tls
    start_kubemark
    ;;
  kube-apiserver)
    start_kube_apiserver
    start_kubemark
    ;;
  *) echo "unknown server: $server" >&2; exit 2 ;;
esac
await nodes_are_ready
# As kubeadm makes it, for the controller that signs it.
kubectl create configmap cluster-info --namespace kube-public --from-literal 'kubeconfig=kind: Config'

skipped=$(grep --invert-match '^#\|^$' "$here/left-out.txt" | paste --serial --delimiters '|')
run_specs "$stage" "$results" -spec-timeout 60s -ginkgo.skip "$skipped" "$@"
