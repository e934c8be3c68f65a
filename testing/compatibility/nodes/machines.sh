# shellcheck shell=bash
# Machines made of namespaces, on a network with no route out. See README.md.
#
# The script that sources this file must be process 1 of its own PID, mount and network namespaces, so that everything
# but the cgroups disappears when it exits. Its network namespace is the machines' switch and router.

ROUTER=10.0.0.254
export HIERARCHIES='cpu cpuacct cpuset memory devices freezer blkio pids systemd'

fail() {
  echo "$*" >&2
  exit 1
}

create_network() {
  (($$ == 1)) || fail "this script must run in its own namespaces; see README.md"
  [ -d /sys/fs/cgroup/memory ] || fail "the nodes need cgroup v1, which this machine does not use"
  # "ip netns" keeps its names here.
  mount -t tmpfs tmpfs /run
  ip -batch - << IP
link set lo up
link add switch up type bridge
address add $ROUTER/24 dev switch
IP
  echo 1 > /proc/sys/net/ipv4/ip_forward
}

# create_host NAME ADDRESS: a network namespace.
create_host() {
  local name=$1 address=$2
  ip -batch - << IP
netns add $name
link add to-$name type veth peer name eth0 netns $name
link set to-$name master switch up
IP
  ip -netns "$name" -batch - << IP
link set lo up
address add $address/24 dev eth0
link set eth0 up
route add default via $ROUTER
IP
}

# on_host NAME COMMAND...
on_host() {
  nsenter "--net=/run/netns/$1" "${@:2}"
}

# The cgroups are below this script's own, so that its limits apply to the nodes. remove-cgroups.sh reads the list.
create_cgroups() {
  local name=$1 hierarchy own cgroup suffix=$SRANDOM
  for hierarchy in $HIERARCHIES unified; do
    own=$(awk -F : -v wanted="${hierarchy/unified/}" '$2 == wanted || $2 == "name=" wanted {print $3}' /proc/self/cgroup)
    cgroup=/sys/fs/cgroup/$hierarchy${own%/}/binnacle-$name-$suffix
    echo "$cgroup" >> "$name/cgroups"
    mkdir "$cgroup"
    case $hierarchy in
      cpuset)
        cat "$cgroup/../cpuset.cpus" > "$cgroup/cpuset.cpus"
        cat "$cgroup/../cpuset.mems" > "$cgroup/cpuset.mems"
        ;;
      memory) echo 3G > "$cgroup/memory.limit_in_bytes" ;;
      pids) echo 4000 > "$cgroup/pids.max" ;;
    esac
  done
}

enter_cgroups() {
  local cgroup
  while read -r cgroup; do
    echo $BASHPID > "$cgroup/cgroup.procs"
  done < "$1/cgroups"
}

# create_node NAME ADDRESS: a host with its own files, processes and cgroups, as it is after the installation of
# containerd, kubelet and kubeadm. Its state and logs are in the directory NAME.
create_node() {
  local name=$1 address=$2 archive
  create_host "$name" "$address"
  mkdir -p "$name/log"
  create_cgroups "$name"
  (
    enter_cgroups "$name"
    exec nsenter "--net=/run/netns/$name" unshare --mount --uts --ipc --cgroup --pid --fork --kill-child \
      "$(dirname "${BASH_SOURCE[0]}")/boot.sh" "$name" "$address" $ROUTER "$PWD/$name"
  ) > "$name/log/boot.log" 2>&1 &
  await test -e "$name/booted"
  tr -d ' ' < "/proc/$!/task/$!/children" > "$name/pid"

  start_service "$name" containerd containerd
  await on_node "$name" ctr version
  for archive in "${IMAGES[@]}"; do
    on_node "$name" ctr --namespace k8s.io images import "$archive" >> "$name/log/images.log"
  done
  # The command of the systemd unit in kubeadm's package. It fails until kubeadm has written these files.
  # shellcheck disable=SC2016 # expanded on the node
  start_service "$name" kubelet sh -c '. /var/lib/kubelet/kubeadm-flags.env &&
    exec kubelet --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf --kubeconfig /etc/kubernetes/kubelet.conf \
      --config /var/lib/kubelet/config.yaml $KUBELET_KUBEADM_ARGS'
}

# on_node NAME COMMAND...
on_node() (
  enter_cgroups "$1"
  exec nsenter --target "$(< "$1/pid")" --mount --uts --ipc --net --pid --cgroup \
    env --ignore-environment PATH=/opt/bin:/usr/sbin:/usr/bin HOME=/run "${@:2}"
)

# start_service NODE NAME COMMAND...: runs a command in the background, and again whenever it exits.
start_service() {
  on_node "$1" bash -c 'while true; do "$@"; sleep 1; done' - "${@:3}" > "$1/log/$2.log" 2>&1 &
}
