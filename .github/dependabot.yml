version: 2

# A release must be a week old, so that a hijacked one can be noticed and withdrawn first.
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ["*"]

  # The fuzz targets and the benchmarks have lock files of their own, which must follow the workspace's.
  - package-ecosystem: cargo
    directories: [/, /testnet/bench, /testnet/fuzz]
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    allow:
      - dependency-type: all
    groups:
      compatible:
        update-types: [minor, patch]
