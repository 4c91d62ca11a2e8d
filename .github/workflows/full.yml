name: full

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    name: ${{ matrix.script }}
    strategy:
      fail-fast: false
      matrix:
        script:
          - test:full
          - test:releases
          - test:faults
          - test:seeds -- --minutes 30
          - test:operations -- .cache/operations --new 6
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with:
          # The linter finds the exempt files in the history.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      - run: sudo env PATH="$PATH" .ci/install
      # The emulation of macOS needs user namespaces.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # The test bed of the runbooks needs root.
      - run: sudo env PATH="$PATH" npm run ${{ matrix.script }}
