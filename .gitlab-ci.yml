variables:
  # Each job builds once.
  CARGO_INCREMENTAL: "0"

# Tests that need network namespaces run only on a privileged runner. Elsewhere, .ci/run lists them as not run.
check:
  image: rust:1.100-trixie
  timeout: 90m
  interruptible: true
  variables:
    CARGO_HOME: $CI_PROJECT_DIR/target/cargo-home
  cache:
    key: { files: [Cargo.lock], prefix: $PART }
    paths: [target, .deny]
  rules:
    - if: $CI_PIPELINE_SOURCE != "schedule"
  parallel:
    matrix:
      - PART: [lint, tests, ignored, testnet]
  script:
    - .ci/prepare
    - .ci/run $PART

# A system newer than Debian 12 would make the program need a newer C library.
candidate:
  stage: deploy
  image: rust:1.100-bookworm
  timeout: 2h
  rules:
    - if: $CI_COMMIT_TAG =~ /^v/ && $CI_PIPELINE_SOURCE == "push"
  needs: [check]
  script:
    - .ci/prepare jq
    - .ci/candidate build target/candidate "$CI_COMMIT_TAG"
    - .ci/candidate gitlab target/candidate "$CI_COMMIT_TAG"

# Add a weekly pipeline schedule in the project's settings. The package is built on Debian 12, and its trial needs a privileged runner.
long:
  image: rust:1.100-bookworm
  timeout: 6h
  variables:
    # The upgrade builds an earlier commit.
    GIT_DEPTH: 0
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  parallel:
    matrix:
      - PART: [types, attacks, seeds, pilot, fuzz, years, upgrade, package]
  script:
    - .ci/prepare debootstrap systemd-container podman lintian
    - .ci/long $PART
