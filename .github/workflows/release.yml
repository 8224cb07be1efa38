# A version tag runs the tests, and publishes the package and the site if those on Linux pass (docs/contributing/maintaining.md).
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

  other-systems:
    needs: version
    permissions:
      contents: read
    uses: ./.github/workflows/other-systems.yml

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
          node-version: 26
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

  # By default, the environment github-pages refuses a tag's run. So "Pages" runs on the default branch, and checks out the tag.
  site:
    needs: package
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      actions: write
      contents: read
    steps:
      - name: Start the workflow "Pages"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          BRANCH: ${{ github.event.repository.default_branch }}
        run: gh workflow run pages.yml --ref "$BRANCH" --raw-field "tag=$GITHUB_REF_NAME"

  report:
    needs: [package, other-systems]
    if: ${{ !cancelled() && needs.package.result == 'success' }}
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - name: Add the other systems' result to the release notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          RESULT: ${{ needs.other-systems.result == 'success' && 'passed' || 'did not all pass' }}
        run: |
          notes="$(gh release view "$GITHUB_REF_NAME" --json body --jq .body)"
          run="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID"
          # A repeated run replaces the earlier result.
          printf '%s\n\nThe tests on macOS and Windows %s: %s\n' "${notes%%$'\n\n'The tests on macOS and Windows *}" "$RESULT" "$run" |
            gh release edit "$GITHUB_REF_NAME" --notes-file -
