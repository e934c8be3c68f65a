name: Suites

on:
  workflow_call:
    inputs:
      suites:
        description: The suites of the long tier to run, as a JSON array
        type: string
        required: true
      kubernetes:
        description: The Kubernetes version to test, if not the default
        type: string
        default: ''
  workflow_dispatch:
    inputs:
      suites:
        description: The suites of the long tier to run, as a JSON array
        type: string
        default: '["etcd", "operations"]'
      kubernetes:
        description: The Kubernetes version to test, if not the default
        type: string
        default: ''

permissions:
  contents: read

jobs:
  suite:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(inputs.suites) }}
    steps:
      - uses: actions/checkout@v6
        with:
          # UpgradeIT builds the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/run-as-root
        env:
          SUITE: ${{ matrix.suite }}
          KUBERNETES: ${{ inputs.kubernetes }}
        with:
          command: |
            testing/build-tools/install-tools long
            mvn --batch-mode --no-transfer-progress --threads=1C verify -Plong -Dsuite="$SUITE" -Dkubernetes="$KUBERNETES"
      - name: Upload test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.suite }}${{ inputs.kubernetes }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
          retention-days: 14
          overwrite: true
