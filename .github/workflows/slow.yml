# The slow tier of checks, for the workflows `release` and `weekly`, or by hand.
name: slow tier
on:
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  slow:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      # The tests install system packages only as root, which the runner is not.
      - run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - run: cargo xtask test --slow
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: slow-shots
          path: tests/browser/shots
          if-no-files-found: ignore
