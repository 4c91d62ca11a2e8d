# yaml-language-server: $schema=schema.json
drill: journals-slow
title: Two of three JournalNodes are slow
lesson: |
  Every majority now includes a slow JournalNode, and each write waits for the second of the three replies. The service
  continues slowly as long as replies arrive within dfs.qjournal.write-txns.timeout.ms (20 s by default). Clients see
  the latency, but nothing has failed, so there is no failover. Each edit is written and then synced, so it waits for
  the disk twice. An edit log roll finalizes one segment and starts the next, and blocks writes for about three times as
  long.
steps:
  - name: blow
    at: 2s
    disk: {slow: {on: jn:majority, by: 700ms}}
    for: 8s
expect:
  - outage: {atLeast: 600ms, atMost: 7s}
  - failovers: {atMost: 0}
  - failed: {atMost: 0}
  - {event: QuorumLost, never: true}
