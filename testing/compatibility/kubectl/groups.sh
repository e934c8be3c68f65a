# shellcheck shell=bash disable=SC1091,SC2034
# Runs the groups of Kubernetes' test/cmd in upstream's order: groups.sh binnacle COMMAND... or groups.sh kube-apiserver.
#
# KubectlUpstreamIT starts this in namespaces of its own, in an empty folder, with
#   KUBERNETES   the folder of the module k8s.io/kubernetes
#   PROGRAMS     a folder with kubectl; for the second form also with etcd, kube-apiserver and kube-controller-manager
#   CHOSEN       an extended regular expression for the names of the groups to run
#   LEFT_OUT     another, for those not to run
#   RESULTS      a folder: results.txt gets "passed NAME" or "failed NAME" for each group, NAME.txt what the group printed

readonly control_plane=$1 binnacle=("${@:2}") work=$PWD
readonly seconds_per_group=900 seconds_per_start=300
# kube-apiserver refuses to advertise a loopback address.
readonly advertised=192.0.2.1
# What the groups expect of a server; see upstream's hack/make-rules/test-cmd.sh.
readonly server_flags=(
  --secure-port=6443
  --bind-address=127.0.0.1
  --advertise-address="$advertised"
  '--authorization-mode=RBAC,AlwaysAllow'
  '--disable-admission-plugins=ServiceAccount,DefaultStorageClass,DefaultTolerationSeconds,StorageObjectInUseProtection'
  '--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook'
  --service-account-issuer=https://kubernetes.default.svc
  --service-cluster-ip-range=10.0.0.0/24
  --client-ca-file=hack/testdata/ca/ca.crt
  --token-auth-file=hack/testdata/auth-tokens.csv
)
servers=()

# The groups name their data by relative paths, and run plugins among them. A module's files are not executable.
copy_data() {
  (cd "$KUBERNETES" &&
    cp --recursive --parents --no-preserve=mode hack/testdata test/fixtures test/e2e/testing-manifests "$work")
  chmod --recursive +x test/fixtures/pkg/kubectl/plugins
}

serve() {
  "${@:2}" >> "$RESULTS/$1.log" 2>&1 &
  servers+=("$!")
}

await() {
  local deadline=$((SECONDS + seconds_per_start))
  until "$@" > /dev/null 2>&1; do
    if ((SECONDS > deadline)) || ! kill -0 "${servers[-1]}"; then
      echo "gave up waiting for: $*" >&2
      exit 1
    fi
    sleep 1
  done
}

start_binnacle() {
  serve binnacle "${binnacle[@]}" --data-dir="$TMPDIR/data" --scheduler=false --nodes=0 "${server_flags[@]}"
  await kubectl get --raw=/readyz
  cp "$TMPDIR/data/pki/ca.crt" "$TMPDIR/apiserver.crt"
}

start_kube-apiserver() {
  local key=hack/testdata/ca/ca.key
  serve etcd etcd --data-dir="$TMPDIR/data" --unsafe-no-fsync --log-level=warn
  serve kube-apiserver kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir="$TMPDIR" \
    --service-account-key-file="$key" --service-account-signing-key-file="$key" "${server_flags[@]}"
  await kubectl get --raw=/readyz
  serve kube-controller-manager kube-controller-manager --kubeconfig="$HOME/.kube/config" --leader-elect=false \
    --cluster-signing-cert-file=hack/testdata/ca/ca.crt --cluster-signing-key-file="$key"
}

# An empty control plane with one Node and no kubelet, and a kubeconfig with the names that the groups expect.
start_afresh() {
  if ((${#servers[@]})); then
    kill -KILL "${servers[@]}"
    wait "${servers[@]}" 2> /dev/null
    servers=()
  fi
  TMPDIR=$(mktemp --directory --tmpdir="$work")
  export TMPDIR HOME=$TMPDIR KUBE_TEMP=$TMPDIR CONTEXT=test
  kubectl config set-credentials test-admin --token=admin-token
  kubectl config set-cluster local --server=https://127.0.0.1:6443 --insecure-skip-tls-verify
  kubectl config set-context "$CONTEXT" --user=test-admin --cluster=local
  kubectl config use-context "$CONTEXT"
  "start_$control_plane"
  await kubectl get serviceaccount default
  kubectl create --filename=- <<< '{"apiVersion": "v1", "kind": "Node",
    "metadata": {"name": "127.0.0.1", "annotations": {"save-managers": "true"}}, "status": {"capacity": {"memory": "1Gi"}}}'
  create_and_use_new_namespace
}

run_group() {
  kube::log::install_errexit
  if [[ $1 == run_multi_resources_tests ]]; then
    # It ends with a URL at GitHub of a file that the module has too.
    # shellcheck disable=SC2317,SC2329
    kubectl() { command kubectl "${@#https://raw.githubusercontent.com/kubernetes/kubernetes/master/}"; }
  fi
  "$1"
}

note() {
  echo "$*" >> "$RESULTS/results.txt"
}

ip link set lo up && ip address add "$advertised" dev lo && copy_data || exit
# The first process of a namespace ignores signals that it does not handle.
trap 'exit 143' TERM INT
# Upstream's scripts ask for the colors of a terminal.
# shellcheck disable=SC2317,SC2329
tput() { :; }
source "$KUBERNETES/hack/lib/init.sh"
source "$KUBERNETES/hack/lib/test.sh"
THIS_PLATFORM_BIN=$PROGRAMS
source "$KUBERNETES/test/cmd/legacy-script.sh"
set +o errexit
trap - ERR

# In the place of upstream's, which runTests calls for each group. What a failed group leaves behind would fail later ones.
record_command() {
  local group timer ended status=0
  [[ $1 =~ ^($CHOSEN)$ && ! $1 =~ ^($LEFT_OUT)$ ]] || return 0
  sleep "$seconds_per_group" &
  timer=$!
  # A process group of its own, so that the watches and proxies that it starts end with it.
  set -o monitor
  run_group "$1" > "$RESULTS/$1.txt" 2>&1 &
  group=$!
  set +o monitor
  wait -n -p ended "$group" "$timer" || status=$?
  { kill -KILL -- "-$group" "$timer"; wait "$timer"; } 2> /dev/null
  if ((ended == group && status == 0)); then
    note passed "$1"
  else
    note failed "$1"
    start_afresh
  fi
  return 0
}

start_afresh
SUPPORTED_RESOURCES=('*')
# Otherwise kubectl insists on a server that was built from the same commit.
ALLOW_SKEW=true
# runTests has checks of its own between the groups.
own_checks=passed
trap '[[ ${FUNCNAME[0]-} == runTests ]] && own_checks=failed && echo "failed: $BASH_COMMAND"' ERR
runTests > "$RESULTS/runTests.txt" 2>&1
trap - ERR
note "$own_checks" runTests
# Upstream has these groups too, but never calls them.
record_command run_kubeconfig_impersonate_tests
record_command run_kubectl_create_dry_run_tests
record_command run_kubectl_response_compression_tests
