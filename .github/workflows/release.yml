# A tag vX.Y.Z becomes a release with `release/` and the command line, and a page under /v/X.Y.Z/.
name: release
on:
  push:
    tags: ['v*.*.*']
permissions:
  contents: read
jobs:
  ready:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    outputs:
      site: ${{ steps.pages.outputs.base_url }}
    steps:
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/setup
      - run: cargo xtask github check "$GITHUB_REF_NAME"
  checks:
    needs: ready
    uses: ./.github/workflows/ci.yml
  slow:
    needs: ready
    uses: ./.github/workflows/slow.yml
  cli:
    needs: ready
    uses: ./.github/workflows/cli.yml
  release:
    needs: [ready, checks, slow, cli]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
      actions: write
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - name: Build the release
        run: cargo xtask release --url "$SITE/v/${GITHUB_REF_NAME#v}/"
        env:
          SITE: ${{ needs.ready.outputs.site }}
      - uses: actions/download-artifact@v8
        with:
          pattern: cli-*
          merge-multiple: true
          path: release
      - run: cargo xtask github publish
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
