# Random scenarios with new seeds, and tests that take too long for every push. See docs/hosting.md.
name: soak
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
  scenarios:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - run: cargo build --release --locked --package quorumscope
      - run: .github/scripts/soak.sh target/release/quorumscope "$SEED" 120
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - run: .github/scripts/long-tests.sh "$SEED"
