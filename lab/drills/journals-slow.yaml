# yaml-language-server: $schema=schema.json
drill: journals-slow
title: Two of three JournalNodes are slow
lesson: |
  Now no majority is quick: each write waits for the second slowest answer. The service goes on, slowly, as long as
  answers come within dfs.qjournal.write-txns.timeout.ms (20 s by default). The client sees it; nobody fails over,
  since nothing has failed. An edit is written and synced, so it waits twice for the disk. A roll of the log ends one
  segment and begins the next, and writes wait for all of that: some three times as long.
steps:
  - name: blow
    at: 2s
    disk: {slow: {on: [jn1, jn2], by: 700ms}}
    for: 8s
expect:
  - outage: {atLeast: 600ms, atMost: 7s}
  - failovers: {atMost: 0}
  - failed: {atMost: 0}
  - {event: QuorumLost, never: true}
