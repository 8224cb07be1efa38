name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

env:
  VITE_CONFIG_NATIVE_IGNORE_WARNING: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      # The runner comes with Google Chrome, which the tests find.
      - run: npm test

  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      - run: npm run check
      - run: FULL=1 npm run lint
      - run: npm run layers
      - run: npm run unused
      - run: npm run build
      - run: npm run size
      # Runners lack what these need, so they have no job that could look as if they had passed.
      - name: Say what only .ci/run tests
        run: |
          echo "::warning title=Not run here::client-28 needs the docker client 28.2."
          echo "::warning title=Not run here::shared needs other projects' test data, and so does the check of API responses."

  full:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # As root on Debian, the tests install the programs that they need. The lab also makes namespaces, and mounts overlays in /tmp.
    container:
      image: node:20-bookworm
      options: --init --shm-size=2g ${{ startsWith(matrix.suite, 'lab') && '--privileged --volume /tmp' || '' }}
    strategy:
      fail-fast: false
      matrix:
        # test/suites.long.test.ts checks that no file is left out.
        suite:
          - quick browser-main
          - long --shard=1/4
          - long --shard=2/4
          - long --shard=3/4
          - long --shard=4/4
          - browser --shard=1/4
          - browser --shard=2/4
          - browser --shard=3/4
          - browser --shard=4/4
          - browser-lessons --shard=1/2
          - browser-lessons --shard=2/2
          - package package-from-git
          - lab lab-connect lab-import lab-export lab-firewall
          - lab-shop
    steps:
      - uses: actions/checkout@v7
      # The checkout belongs to the runner's user, and a test installs the package from it.
      - run: git config --system --add safe.directory '*'
      - if: startsWith(matrix.suite, 'long') || matrix.suite == 'lab-shop'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci
      - run: npm run test:full -- ${{ matrix.suite }}
