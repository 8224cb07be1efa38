# Every suite in full and the labs, on Linux. It runs each week, and a release needs it to pass.
name: Full test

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

  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      # The checkers keep the whole project's types in memory.
      NODE_OPTIONS: --max-old-space-size=8192
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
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
          echo "::warning title=Not run here::shared needs extracts from other projects' tests, which aren't published."

  full:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # As root on Debian, the tests install the programs that they need. The lab also makes namespaces, and mounts overlays in /tmp.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g ${{ startsWith(matrix.suite, 'lab') && '--privileged --volume /tmp' || '' }}
    strategy:
      fail-fast: false
      matrix:
        # test/support/run/suites.long.test.ts checks that no file is left out.
        suite:
          - quick browser-main public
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
      # The image has no package lists.
      - run: apt-get update
      # The checkout belongs to the runner's user, and a test installs the package from it.
      - run: git config --system --add safe.directory '*'
      - if: startsWith(matrix.suite, 'long') || matrix.suite == 'lab-shop'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci
      - if: startsWith(matrix.suite, 'quick') || startsWith(matrix.suite, 'long')
        run: npm run test:data
      - run: npm run test:full -- ${{ matrix.suite }}
