name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

env:
  # A failed test copies the logs of its labs here.
  CI_LOGS: /tmp/halab-logs

jobs:
  test:
    name: Node ${{ matrix.node }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [26]
        checks: [true]
        # The oldest release on which a clone works. The tools of the checks need not support it.
        include:
          - {node: 26.9.0, checks: false}
    steps:
      - uses: actions/checkout@v7
        with:
          # The linter finds the exempt files in the history.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm test
      - if: matrix.checks
        run: npm run lint && npm run test:checks
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-node-${{ matrix.node }}
          path: ${{ env.CI_LOGS }}
          if-no-files-found: ignore

  gate:
    name: Gate ${{ matrix.shard }} of 3
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/cache@v6
        with:
          path: ~/.m2/repository
          key: maven-gate-${{ hashFiles('test/apache/fetch.ts', '**/pom*.xml') }}
          restore-keys: maven-
      - run: node lab/setup.mjs
      - run: .ci/as-root .ci/run --shard=${{ matrix.shard }}/3 sim live apache
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-gate-${{ matrix.shard }}
          path: ${{ env.CI_LOGS }}
          if-no-files-found: ignore

  macos:
    name: macOS
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test
      - run: brew install tmux
      - run: npm run test:readme
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-macos
          path: ${{ env.CI_LOGS }}
          if-no-files-found: ignore
