name: Scheduled suites

on:
  schedule:
    - cron: '17 2 * * 1-6'
    - cron: '17 2 * * 0'

permissions:
  contents: read

# testing/README.md explains why the other suites run only by hand.
jobs:
  nightly:
    name: Nightly
    uses: ./.github/workflows/suites.yml
    with:
      suites: '["clients", "etcd", "faults", "operations", "raft-schedules"]'

  weekly:
    name: Weekly
    if: github.event.schedule == '17 2 * * 0'
    uses: ./.github/workflows/suites.yml
    with:
      suites: >-
        ["amplification", "api-differential", "benchmarks", "charts", "controller-runtime", "differential", "docs", "e2e",
        "e2e-hollow-nodes", "e2e-kubemark", "envtest", "fuzz", "guided-fuzz", "integration", "kubectl-cmd",
        "planted-bugs", "published-crds", "rehearse", "soak", "upstream-components", "validate-charts", "validation"]

  weekly-latest:
    name: Weekly, Kubernetes 1.38
    if: github.event.schedule == '17 2 * * 0'
    uses: ./.github/workflows/suites.yml
    with:
      suites: '["api-differential", "controller-runtime", "differential", "integration", "kubectl-cmd"]'
      kubernetes: '1.38'

  weekly-older:
    name: Weekly, Kubernetes ${{ matrix.kubernetes }}
    if: github.event.schedule == '17 2 * * 0'
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ['1.34', '1.35', '1.36']
    uses: ./.github/workflows/suites.yml
    with:
      suites: '["api-differential"]'
      kubernetes: ${{ matrix.kubernetes }}
