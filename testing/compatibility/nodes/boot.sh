#!/bin/bash
# Process 1 of a node: sets up the node's file systems, then waits. machines.sh starts it in the node's namespaces.
#
# Usage: boot.sh NAME ADDRESS NAME_SERVER DIRECTORY
set -euo pipefail
name=$1 address=$2 name_server=$3 home=$4

# The kubelet would change settings that belong to the whole machine. /proc/sys/net belongs to the network namespace,
# except for netfilter's limits.
protect_machine() {
  local path setting file
  mount -t proc proc /proc
  for path in /proc/sys/{vm,kernel,fs,net/netfilter} /proc/sysrq-trigger; do
    [ ! -e "$path" ] || mount --bind -o ro "$path" "$path"
  done
  # The kubelet exits unless it finds these values or can write them, so it gets plain files.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" > "$file"
    mount --bind -o ro "$file" "/proc/sys/${setting%=*}"
  done
  mount --bind /dev/null /dev/kmsg
  umount --lazy /sys
  mount -t sysfs -o ro sysfs /sys
}

# A new mount shows only the cgroups below the node's own.
mount_cgroups() {
  local hierarchy
  mount -t tmpfs tmpfs /sys/fs/cgroup
  for hierarchy in $HIERARCHIES; do
    mkdir "/sys/fs/cgroup/$hierarchy"
    mount -t cgroup -o "${hierarchy/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$hierarchy"
  done
}

mount_files() {
  mkdir -p "$home"/{etc,etc-work,lib,opt/bin,opt/cni,libexec}
  ln -s "$(command -v kubelet)" "$(command -v kubeadm)" "$home/opt/bin"
  ln -s /usr/lib/cni "$home/opt/cni/bin"
  mount -t overlay -o "lowerdir=$CACHE/cluster/root/usr:/usr" overlay /usr
  mount -t overlay -o "lowerdir=/etc,upperdir=$home/etc,workdir=$home/etc-work" overlay /etc
  mount --bind "$home/lib" /var/lib
  mount --bind "$home/log" /var/log
  mount --bind "$home/opt" /opt
  # The kubelet creates its directory for volume plugins here.
  mount --bind "$home/libexec" /usr/libexec
  # Without systemctl, kubeadm does not try to start the kubelet.
  [ ! -e /usr/bin/systemctl ] || mount --bind /dev/null /usr/bin/systemctl
}

configure() {
  rm -f /etc/resolv.conf /etc/hosts
  echo "nameserver $name_server" > /etc/resolv.conf
  printf '127.0.0.1 localhost\n%s %s\n' "$address" "$name" > /etc/hosts
  echo 1 > /proc/sys/net/ipv4/ip_forward
  mkdir -p /etc/containerd /etc/kubernetes/manifests
  cat > /etc/containerd/config.toml << TOML
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$(kubeadm config images list --kubernetes-version "$(kubeadm version --output short)" | grep /pause:)"
restrict_oom_score_adj = true
disable_apparmor = true
TOML
}

mount --make-rprivate /
mount -t tmpfs tmpfs /run
hostname "$name"
protect_machine
mount_cgroups
mount_files
mount --make-rshared /
configure
touch "$home/booted"
exec "$CACHE/cluster/pause/pause"
