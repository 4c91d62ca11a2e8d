# yaml-language-server: $schema=schema.json
drill: full-disk
title: A JournalNode's disk is full
lesson: |
  The JournalNode stays up, logs the error and refuses the edits. The other two are a quorum, so clients notice nothing.
  It takes part again from the first edit log roll after the disk has room. Treat it as a warning: a second full disk
  would make the active NameNode exit.
steps:
  - name: blow
    at: 2s
    disk: {full: jn2}
    for: 8s
expect:
  - outage: {atMost: 1500ms}
  - failovers: {atMost: 0}
  - failed: {atMost: 0}
  - {event: QuorumLost, never: true}
  - {state: {$active: active}, always: true, for: 8s}
  - {event: RoleStopped, never: true}
