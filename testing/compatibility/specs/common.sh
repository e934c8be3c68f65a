# shellcheck shell=bash
# Functions for run.sh and the scripts in ../nodes.

await() {
  local deadline=$((SECONDS + 300))
  until "$@" > /dev/null 2>&1; do
    ((SECONDS < deadline)) || { echo "gave up waiting for: $*" >&2; return 1; }
    sleep 1
  done
}

# run_specs parallel|serial RESULTS [FLAG OF THE SPECS]...: runs the specs that have no file in RESULTS yet.
run_specs() {
  local stage=$1 results=$2 processes labels process running=()
  shift 2
  if [ "$stage" = serial ]; then processes=1 labels=Serial; else processes=${PROCESSES:-12} labels='!Serial'; fi
  mkdir -p "$results"
  for ((process = 0; process < processes; process++)); do
    e2e.test -kubeconfig "$KUBECONFIG" -results "$results" -dump-logs-on-failure=false \
      -ginkgo.no-color -ginkgo.silence-skips -ginkgo.grace-period 10s -ginkgo.timeout 24h -ginkgo.seed "$process" \
      -ginkgo.label-filter "$labels" "$@" > "specs-$stage-$process.log" 2>&1 &
    running+=($!)
  done
  # Whether the specs have passed stands in their results.
  wait "${running[@]}" || true
}
