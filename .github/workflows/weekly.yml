# The checks that take too long for every push, or that time alone can break. See docs/maintainers/releasing.md.
name: weekly
on:
  schedule:
    - cron: '23 3 * * 1'
  workflow_dispatch:
    inputs:
      seed:
        description: First seed; leave it empty for a new one
permissions:
  contents: read
env:
  # Each run has its own ten million seeds, and a re-run repeats them.
  SEED: ${{ inputs.seed || format('{0}0000000', github.run_number) }}
jobs:
  slow:
    uses: ./.github/workflows/slow.yml
  # The README's test command, on the systems that most users have.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-2025, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask test
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: shots-${{ matrix.runner }}
          path: tests/browser/shots
          if-no-files-found: ignore
  soak:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask weekly soak --seed "$SEED"
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask weekly tests --seed "$SEED"
  hosts:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask weekly hosts
      - run: cargo xtask weekly labs
  dependencies:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask weekly dependencies
  oldest-rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask weekly oldest-rust
  newest-rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
        with:
          rust: stable
      - run: cargo xtask test rust rust-gate weight
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: cargo xtask release
      - run: cargo xtask archive
