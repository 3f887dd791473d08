# Both tiers of checks, as `.ci/run` runs them on any machine, and lints for the workflows.
name: checks
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: true
jobs:
  lints:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - run: cargo xtask test fmt tidy js clippy
      - run: shellcheck .ci/run
      - uses: docker://rhysd/actionlint:1.7.12
  rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          # The compatibility check compiles programs from earlier commits.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - run: cargo xtask test rust rust-slow compatibility differential
  browsers:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      # The tests install system packages only as root, which the runner is not.
      - run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - run: cargo xtask test tools wasm browser weight browser-slow trunk
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots
          path: tests/browser/shots
          if-no-files-found: ignore
