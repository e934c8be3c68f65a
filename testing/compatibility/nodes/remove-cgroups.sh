#!/bin/bash
# Removes the cgroups of the nodes in the current directory, after the script that created them has exited or been killed.
set -euo pipefail
shopt -s nullglob

deadline=$((SECONDS + 60))
for list in */cgroups; do
  while read -r cgroup; do
    # A cgroup is busy until the kernel has ended its processes.
    while [ -d "$cgroup" ] && ! find "$cgroup" -depth -type d -delete; do
      ((SECONDS < deadline)) || exit 1
      sleep 1
    done
  done < "$list"
done
