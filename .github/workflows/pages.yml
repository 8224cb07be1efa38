# Publishes the site on GitHub Pages. Under Settings > Pages, the source has to be "GitHub Actions".
# release.yml calls this after the tests. A fork also publishes each push, because its own lessons needn't pass our tests.
name: Pages

on:
  workflow_call:
  push:
    branches: ['**']
  workflow_dispatch:

permissions: {}

jobs:
  build:
    if: >-
      (github.event_name == 'push' && github.ref_type == 'tag') ||
      (github.event.repository.fork && github.ref_name == github.event.repository.default_branch)
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - id: pages
        uses: actions/configure-pages@v6
      - name: Write the site
        env:
          SWARMLAB_URL: ${{ steps.pages.outputs.base_url }}
        run: |
          npm ci
          npm run build
          if [ -d versions ]; then cp -R versions/. dist; fi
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

# One after the other, so that an older push can't overtake a newer one.
concurrency: pages-${{ github.ref }}
