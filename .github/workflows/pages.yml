# Publishes the site on GitHub Pages. Under Settings > Pages, the source has to be "GitHub Actions".
# You can run it by hand in any repository, and release.yml starts it after the tests. A fork also publishes each push,
# because its own lessons needn't pass our tests.
name: Pages

on:
  push:
    branches: ['**']
  workflow_dispatch:
    inputs:
      tag:
        description: A tag to publish instead of the branch (optional)
        type: string

permissions: {}

jobs:
  build:
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event.repository.fork && github.ref_name == github.event.repository.default_branch)
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ inputs.tag }}
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: pages
        uses: actions/configure-pages@v6
      - name: Say how to turn on Pages
        if: failure() && steps.pages.outcome == 'failure'
        run: |
          echo "::error title=Is GitHub Pages off?::Open $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/settings/pages, and choose GitHub Actions as the source. Then run this workflow again."
      - name: Warn if learners can't report problems
        if: github.event.repository.private || !github.event.repository.has_issues
        run: |
          echo "::warning title=Learners may not be able to report problems::They need access to this repository, and Issues has to be on under Settings > General > Features."
      - name: Write the site
        env:
          SWARMLAB_URL: ${{ steps.pages.outputs.base_url }}
          SWARMLAB_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}/tree/${{ github.event.repository.default_branch }}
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
