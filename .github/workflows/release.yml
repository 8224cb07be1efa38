# A version tag runs the tests, and then publishes the package and the site (docs/contributing/maintaining.md).
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  version:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
      - name: Compare the tag with package.json
        run: |
          expected="v$(node -p 'require("./package.json").version')"
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json says $expected."
            exit 1
          fi

  test:
    needs: version
    permissions:
      contents: read
    uses: ./.github/workflows/full.yml

  package:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          package-manager-cache: false
      - name: Build the package
        run: |
          npm ci
          npm pack
          mv swarmlab-*.tgz swarmlab.tgz
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          guide="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/upgrading.md"
          gh release create "$GITHUB_REF_NAME" swarmlab.tgz --verify-tag --generate-notes --notes "Before you update, read $guide"

  site:
    needs: package
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
