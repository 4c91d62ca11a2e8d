# yaml-language-server: $schema=schema.json
drill: journal-majority-down
title: A majority of the JournalNodes is killed, and the active NameNode aborts
lesson: |
  A NameNode that cannot write to its required journal aborts, because any edit that it acknowledged could be lost. The
  other NameNode is promoted, cannot obtain a new epoch from a majority, and aborts too. When the JournalNodes are back,
  an operator must restart the NameNodes. One of them then becomes active with every acknowledged edit.
steps:
  - name: blow
    at: 2s
    kill: jn:majority
    for: 12s
  - name: restarted
    after: {step: blow, plus: 15s}
    start: [$active, $standby]
expect:
  - {ends: $active, code: 1, within: 10s}
  - {ends: $standby, within: 12s, because: it cannot recover the journal without a quorum}
  - {event: BecameActive, never: true, for: 14s}
  - {state: {cluster: headless}, within: 11s}
  - {state: {cluster: settled}, within: 20s, after: restarted}
  - outage: {atLeast: 12s}
