# The tests with more seeds, lessons and browsers, and the lab's real engines. It runs each week, and a release needs it to pass.
name: Full test

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      full: true

  # The README's commands, on a machine that has only been given Node.js.
  fresh:
    # Not ubuntu-latest, because newer versions of Ubuntu replace GNU's coreutils.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # Each runner comes with Google Chrome, which the tests find.
      - run: npm test

  lab:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # As root on Debian, the lab installs the programs that it needs. It also makes namespaces, and mounts overlays in /tmp.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g --privileged --volume /tmp
    steps:
      - uses: actions/checkout@v7
      # The image has no package lists.
      - run: apt-get update
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci
      - run: npm run test:full -- lab
