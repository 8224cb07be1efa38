# Checks each change, with the parts of .ci/run side by side. full.yml runs them with more seeds, lessons and browsers.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        type: boolean

concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

permissions:
  contents: read

jobs:
  ci:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # test/support/run/suites.long.test.ts checks that no file is left out.
        part:
          - checks
          - quick package
          - long --shard=1/4
          - long --shard=2/4
          - long --shard=3/4
          - long --shard=4/4
          - browser --shard=1/4
          - browser --shard=2/4
          - browser --shard=3/4
          - browser --shard=4/4
    # As root on Debian, the tests install the programs that they need.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
      # The image has no package lists.
      - run: apt-get update
      # The checkout belongs to the runner's user.
      - run: git config --system --add safe.directory '*'
      - if: startsWith(matrix.part, 'long')
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: npm ci && npm run test:data
      - run: bash .ci/run ${{ matrix.part }} ${{ inputs.full && '--full' || '' }}
        env:
          # In a full run, ESLint keeps the whole page's types in memory.
          NODE_OPTIONS: ${{ inputs.full && matrix.part == 'checks' && '--max-old-space-size=8192' || '' }}

  windows:
    # other-systems.yml does this in a full run.
    if: ${{ !inputs.full }}
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
