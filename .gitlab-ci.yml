# Tests that need network namespaces run only on a privileged runner. Elsewhere, .ci/run lists them as not run.
check:
  image: rust:1.95-trixie
  timeout: 45m
  interruptible: true
  script:
    - .ci/prepare
    - .ci/run
