name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container:
      image: rust:1.95-trixie
      # The firewall tests create network namespaces, and the disk tests mount a tmpfs.
      options: --init --privileged
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: .ci/prepare
      - run: .ci/run
