# Deploys main to GitHub Pages, with every release under /v/X.Y.Z/. See docs/hosting.md.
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
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v6
      - id: pages
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/setup
      - name: Build the page
        run: cargo xtask build --url "$SITE"
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - name: Add the releases
        shell: bash
        run: |
          # Oldest first, so that the newest single file ends up at the top. A fork has no releases.
          tags=$(gh release list --limit 1000 --exclude-drafts --order asc --json tagName --jq '.[].tagName')
          for tag in $tags; do
            [[ $tag == v*.*.* ]] || continue
            assets=$(gh release view "$tag" --json assets --jq '.assets[].name')
            if ! grep -Fqx site.zip <<< "$assets"; then
              echo "::warning::Release $tag has no site.zip and gets no page."
              continue
            fi
            files="$RUNNER_TEMP/releases/$tag"
            gh release download "$tag" --dir "$files" --pattern site.zip --pattern quorumscope.html --pattern SHA256SUMS
            (cd "$files" && sha256sum --check --ignore-missing SHA256SUMS)
            mkdir -p "dist/v/${tag#v}"
            unzip -q "$files/site.zip" -d "dist/v/${tag#v}"
            cp "$files/quorumscope.html" "dist/v/${tag#v}/"
            cp "$files/quorumscope.html" dist/
          done
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  deploy:
    needs: build
    runs-on: ubuntu-latest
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
