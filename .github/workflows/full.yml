name: full

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: full-${{ github.ref }}
  cancel-in-progress: true

env:
  # A failed test copies the logs of its labs here.
  CI_LOGS: /tmp/halab-logs
  MAC_PROGRAMS: /tmp/mac-programs

jobs:
  full:
    name: ${{ matrix.script }}
    strategy:
      fail-fast: false
      matrix:
        # With `system`, a script runs as root, which the test bed of the runbooks needs, and gets Java, Maven and the
        # other programs.
        include:
          - {script: 'test:full', system: true}
          - {script: 'test:releases', system: true}
          - {script: 'test:faults', system: true}
          - {script: 'test:seeds -- --minutes 30', system: true}
          - {script: 'test:operations -- .cache/operations --new 6', system: true}
          - {script: 'test:mutation -- --count 200 --minimum 85', system: false}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          # The linter finds the exempt files in the history.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - if: matrix.system
        uses: actions/cache@v6
        with:
          path: ~/.m2/repository
          key: maven-full-${{ strategy.job-index }}-${{ hashFiles('test/apache/fetch.ts', '**/pom*.xml') }}
          restore-keys: maven-
      - run: node lab/setup.mjs
      - name: Prepare the emulation of macOS
        if: matrix.script == 'test:full'
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          .ci/build-old-bash "$MAC_PROGRAMS"
      - if: matrix.system
        run: .ci/as-root .ci/install && .ci/as-root npm run ${{ matrix.script }}
      - if: ${{ !matrix.system }}
        run: npm run ${{ matrix.script }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ strategy.job-index }}
          path: ${{ env.CI_LOGS }}
          if-no-files-found: ignore
