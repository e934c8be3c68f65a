name: Release

on:
  push:
    tags: ['v*']
  # A dry run: tests and builds everything, also of a snapshot, and publishes nothing.
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    name: Check the tag and the changelog
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - if: github.event_name == 'push'
        run: testing/build-tools/release-assets check "$GITHUB_REF_NAME"
      - run: testing/build-tools/release-assets notes
      - id: version
        run: echo "version=$(testing/build-tools/release-assets version)" >> "$GITHUB_OUTPUT"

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
          # This Java is bundled, and virtual threads can hang on earlier updates.
          java-version: '^25.0.4'
          check-latest: true
      - uses: ./.github/actions/set-up-maven
      - run: mvn --batch-mode --no-transfer-progress -Ppackages -DskipTests package
      - name: Collect the assets
        run: |
          testing/build-tools/release-assets collect target/release/assets
          testing/build-tools/release-assets notes > target/release/notes.md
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
    needs: [check, build]
    strategy:
      fail-fast: false
      matrix:
        # The runtime and the AOT caches are for the machine that builds them.
        include:
          - {runner: ubuntu-24.04, architecture: x64}
          - {runner: ubuntu-24.04-arm, architecture: aarch64}
          - {runner: macos-15, architecture: aarch64}
          # With Rosetta, because GitHub retires its Intel Macs in August 2027.
          - {runner: macos-15, architecture: x64, emulator: arch -x86_64}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # This Java is bundled, and virtual threads can hang on earlier updates.
          java-version: '^25.0.4'
          check-latest: true
          architecture: ${{ matrix.architecture }}
      - uses: ./.github/actions/set-up-maven
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Build the archive from the released jar
        env:
          VERSION: ${{ needs.check.outputs.version }}
        run: |
          name=assets/binnacle-$VERSION
          ${{ matrix.emulator }} sh distribution/archive/build "$JAVA_HOME" "$name.jar" target/archive \
            "$name-THIRD-PARTY.txt" "$name.cdx.json"
          mkdir -p target/release/assets
          mv target/archive/binnacle-*.tar.gz target/release/assets
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.runner }}-${{ matrix.architecture }}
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
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: >-
          gh release create "$GITHUB_REF_NAME" assets/* --verify-tag --title "Binnacle ${GITHUB_REF_NAME#v}"
          --notes-file notes.md --prerelease="$PRERELEASE"
