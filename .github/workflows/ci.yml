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
  group: ci-${{ github.ref }}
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

  full:
    name: Full tests and linters
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          # The upgrade tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
          check-latest: true
          cache-dependency-path: '**/go.sum'
      - uses: actions/setup-node@v6
        with:
          node-version: '22'
          cache: npm
          cache-dependency-path: testing/compatibility/**/package-lock.json
      - uses: actions/setup-python@v6
        with:
          python-version: '3.11'
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cache/binnacle-tools
            ~/.cargo/registry
          key: tools-${{ runner.os }}-${{ hashFiles('testing/build-tools/linters/*', 'testing/compatibility/page/*.json', 'testing/compatibility/page/eslint.config.js', 'testing/compatibility/rust/Cargo.lock') }}
      # The fault tests need root for network namespaces and mounts. Root uses the runner's home directory, which
      # has the caches and the runner's Rust toolchain. Maven ignores HOME, so it gets the repository's path.
      - name: Run .ci/run as root
        run: >-
          sudo --preserve-env env "PATH=$PATH" "HOME=$HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository"
          .ci/run
      - name: Make root's files readable for the cache and upload steps
        if: always()
        run: sudo find "$HOME" -xdev -user root -exec chown --no-dereference "$(id -u):$(id -g)" {} +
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
