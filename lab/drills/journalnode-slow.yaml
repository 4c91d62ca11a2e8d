# yaml-language-server: $schema=schema.json
drill: journalnode-slow
title: One JournalNode is slow
lesson: |
  The other two JournalNodes are a majority, so writes continue at their speed and do not wait for the slow one. It
  falls behind, and its lag shows by how much. Two slow JournalNodes would delay every write, and the active would abort
  if they exceeded dfs.qjournal.write-txns.timeout.ms.
steps:
  - name: blow
    at: 2s
    disk: {slow: {on: jn1, by: 1s}}
    for: 8s
expect:
  - outage: {atMost: 1500ms}
  - failovers: {atMost: 0}
  - failed: {atMost: 0}
  - {event: QuorumLost, never: true}
