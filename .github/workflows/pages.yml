# Deploys main to GitHub Pages, with every release under /v/X.Y.Z/. See docs/guides/hosting.md.
name: pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: pages
jobs:
  build:
    runs-on: ubuntu-24.04
    # Without a cache, it compiles the page, the command line and the manual's tools.
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/setup
      - name: Build the page and its manual
        run: cargo xtask build --url "$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - name: Add the releases
        run: cargo xtask github add-releases
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
