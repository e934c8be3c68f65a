name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  check:
    name: Check the tag and the changelog
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: testing/build-tools/release-assets notes "$GITHUB_REF_NAME"

  test:
    name: Test
    needs: check
    uses: ./.github/workflows/ci.yml

  suites:
    name: Suites
    needs: check
    uses: ./.github/workflows/suites.yml
    with:
      suites: '["etcd", "operations"]'

  build:
    name: Build the packages
    needs: check
    runs-on: ubuntu-24.04
    # The image takes its C library and CA certificates from the build machine's apt sources, and the Debian
    # package depends on that machine's library versions. Both must be Debian's, not the runner's.
    container: debian:12
    timeout-minutes: 45
    steps:
      - name: Install the build tools
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get -qq update
          apt-get -qq install --no-install-recommends binutils ca-certificates dpkg-dev git maven
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # No cache: release artifacts must not depend on what another workflow run has stored.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - run: mvn --batch-mode --no-transfer-progress -Ppackages -DskipTests package
      - name: Collect the assets
        run: |
          testing/build-tools/release-assets collect "$GITHUB_REF_NAME" target/release/assets
          testing/build-tools/release-assets notes "$GITHUB_REF_NAME" > target/release/notes.md
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: target/release
          if-no-files-found: error
          compression-level: 0
          retention-days: 7
          overwrite: true

  archive:
    name: Build the archive
    needs: build
    strategy:
      matrix:
        # The runtime and the AOT caches are for the machine that builds them.
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15-intel, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Build the archive from the released jar
        run: |
          name=assets/binnacle-${GITHUB_REF_NAME#v}
          distribution/archive/build "$JAVA_HOME" "$name.jar" target/archive "$name-THIRD-PARTY.txt" "$name.cdx.json"
          mkdir -p target/release/assets
          mv target/archive/binnacle-*.tar.gz target/release/assets
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.runner }}
          path: target/release
          if-no-files-found: error
          compression-level: 0
          retention-days: 7
          overwrite: true

  publish:
    name: Publish the release
    needs: [test, suites, archive]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: release*
          merge-multiple: true
      - name: Compute the checksums
        working-directory: assets
        run: |
          checksums=$(sha256sum -- *)
          tee SHA256SUMS <<< "$checksums"
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: >-
          gh release create "$GITHUB_REF_NAME" assets/* --verify-tag --title "Binnacle ${GITHUB_REF_NAME#v}"
          --notes-file notes.md --prerelease="$PRERELEASE"
