# A tag vX.Y.Z becomes a release with `release/` and the command line, and a page under /v/X.Y.Z/.
name: release
on:
  push:
    tags: ['v*.*.*']
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/ci.yml
  cli:
    uses: ./.github/workflows/cli.yml
  release:
    needs: [checks, cli]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: write
      pages: read
      actions: write
    steps:
      - uses: actions/checkout@v6
      - name: Check that the tag names the version
        run: |
          grep -Fqx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
          grep -Fqx "version: ${GITHUB_REF_NAME#v}" CITATION.cff
      - uses: ./.github/actions/setup
      - id: pages
        uses: actions/configure-pages@v6
      - name: Build the release
        run: cargo xtask release --url "$SITE/v/${GITHUB_REF_NAME#v}/"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - uses: actions/download-artifact@v8
        with:
          pattern: cli-*
          merge-multiple: true
          path: release
      - name: Add the checksums of the command line
        working-directory: release
        run: |
          sha256sum quorumscope-*.tar.gz quorumscope-*.zip >> SHA256SUMS
          sha256sum --check SHA256SUMS
      - name: Publish the files
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes release/*
        env:
          GH_TOKEN: ${{ github.token }}
      # By default only the default branch may deploy to Pages, so the deployment runs there.
      - name: Deploy the site
        run: gh workflow run pages.yml --ref main
        env:
          GH_TOKEN: ${{ github.token }}
