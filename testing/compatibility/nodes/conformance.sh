#!/bin/bash
# Runs Conformance specs on two real nodes: first the parallel specs, then the serial ones. ConformanceIT runs it; see README.md.
#
# Usage: conformance.sh one-server|three-servers RESULTS SPEC_LIST SECONDS
#
# No spec starts later than SECONDS after the cluster is ready.
set -euo pipefail
# shellcheck source=testing/compatibility/nodes/cluster.sh
source "$(dirname "$(readlink -f "$0")")/cluster.sh"
servers=$1 results=$2 list=$3 seconds=$4

IMAGES+=("$CACHE"/specs/images/*.tar)
create_cluster "$servers"
deadline=$((SECONDS + seconds))
for stage in parallel serial; do
  PROCESSES=${PROCESSES:-8} run_specs $stage "$results" -specs "$list" -begin-within $((deadline - SECONDS))s \
    -ginkgo.focus Conformance -spec-timeout 15m -kubectl-path "$(command -v kubectl)"
done
