# The quick tier and the gate, as `.ci/run` runs them on any machine, and lints for the workflows.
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
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask test fmt tidy js clippy
      - run: shellcheck .ci/run
      - uses: docker://rhysd/actionlint:1.7.12
  rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask test rust unit rust-gate package
  browsers:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask test tools weight wasm browser browser-gate
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots
          path: tests/browser/shots
          if-no-files-found: ignore
