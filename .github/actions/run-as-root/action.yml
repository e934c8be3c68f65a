name: Run as root
description: Installs the toolchains of the full and long tiers, and runs a command as root.

inputs:
  command:
    description: A Bash command.
    required: true

runs:
  using: composite
  steps:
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
        cache-dependency-path: '**/go.sum'
    - uses: actions/setup-node@v6
      with:
        node-version: '26'
        cache: npm
        cache-dependency-path: testing/compatibility/**/package-lock.json
    - uses: actions/setup-python@v6
      with:
        python-version: '3.15'
    - uses: actions/cache@v5
      with:
        path: |
          ~/.cache/binnacle-tools
          ~/.cargo/registry
        key: tools-${{ runner.os }}-${{ hashFiles('testing/build-tools/linters/*', 'testing/compatibility/page/*.json', 'testing/compatibility/page/eslint.config.js', 'testing/compatibility/rust/Cargo.lock') }}
    # In a user namespace, even root cannot enter the private directory of another user.
    - name: Let isolated servers reach the checkout
      shell: bash
      run: chmod o+x "$HOME"
    # The fault tests need root for network namespaces and mounts. Root uses the runner's home directory, which
    # has the caches and the runner's Rust toolchain. Maven ignores HOME, so it gets the repository's path.
    - shell: bash
      env:
        COMMAND: ${{ inputs.command }}
      run: >-
        sudo --preserve-env env "PATH=$PATH" "HOME=$HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository"
        bash -euc "$COMMAND"
    - name: Make root's files readable for the cache and upload steps
      if: always()
      shell: bash
      run: sudo find "$HOME" -xdev -user root -exec chown --no-dereference "$(id -u):$(id -g)" {} +
