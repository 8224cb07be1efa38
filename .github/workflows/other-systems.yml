# `npm test` on macOS and Windows. It runs each week, and a release reports its result.
name: Other systems

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

env:
  VITE_CONFIG_NATIVE_IGNORE_WARNING: true

jobs:
  test:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # macOS has bash 3.2 and BSD's tools. In CI, a test that can't run counts as failed.
      - if: runner.os == 'macOS'
        run: |
          brew install bash coreutils
          echo "$(brew --prefix coreutils)/libexec/gnubin" >> "$GITHUB_PATH"
      - run: npm ci
      # Each runner comes with Google Chrome, which the tests find.
      - run: npm test
