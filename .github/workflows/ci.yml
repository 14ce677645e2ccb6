name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  workflow_dispatch:
  pull_request:
  schedule:
    - cron: "17 1 * * 6"

permissions:
  contents: read

env:
  # Each job builds once.
  CARGO_INCREMENTAL: "0"

jobs:
  check:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [lint, tests, ignored, testnet]
    container:
      image: rust:1.100-trixie
      # The firewall tests create network namespaces, and the disk tests mount a tmpfs.
      options: --init --privileged
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/prepare
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          cache-directories: .deny
          key: ${{ matrix.part }}
      - run: .ci/run ${{ matrix.part }}

  candidate:
    if: startsWith(github.ref, 'refs/tags/v') && github.event_name == 'push'
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: write
    # A newer system would make the program need a newer C library.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/prepare jq
      - run: .ci/candidate build target/candidate "$GITHUB_REF_NAME"
      # The build scripts of dependencies do not get the token.
      - run: .ci/candidate github target/candidate "$GITHUB_REF_NAME"
        env:
          GITHUB_TOKEN: ${{ github.token }}

  long:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        part: [types, attacks, seeds, pilot, fuzz, years, upgrade, package]
    container:
      # The package is built on Debian 12.
      image: rust:1.100-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The upgrade builds an earlier commit.
          fetch-depth: 0
      - run: .ci/prepare debootstrap systemd-container podman lintian
      - run: .ci/long ${{ matrix.part }}
