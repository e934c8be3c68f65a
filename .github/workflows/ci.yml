name: CI

on:
  push:
    # Tags start the release workflow, which calls this one.
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  default:
    name: Default tests
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: ./.github/actions/set-up-maven
      - run: mvn --batch-mode --no-transfer-progress verify
      - name: Upload test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-default
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
          retention-days: 14
          overwrite: true

  macos:
    name: Install and run on macOS
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: ./.github/actions/set-up-maven
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          check-latest: true
          cache-dependency-path: testing/compatibility/go/newest/go.sum
      - name: Install
        run: |
          brew install kubernetes-cli
          ./install
          echo "$HOME/.local/bin" >> "$GITHUB_PATH"
      - name: Run a local cluster
        run: |
          binnacle cluster create
          kubectl create deployment web --image=nginx --replicas=3
          kubectl rollout status deployment web --timeout=2m
          binnacle cluster snapshot save baseline
          binnacle cluster snapshot restore baseline
          binnacle status
          binnacle cluster delete
      - name: Run envtest
        run: binnacle envtest -- go -C testing/compatibility/go/newest run ./envtest 3

  full:
    name: Full tests and linters
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/run-as-root
        with:
          command: .ci/run
      - name: Upload test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-full
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
          retention-days: 14
          overwrite: true
