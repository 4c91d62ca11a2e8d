# yaml-language-server: $schema=schema.json
drill: failing-fsync
title: A JournalNode's fsync fails
lesson: |
  After a failed fsync, nothing is known about what reached the disk. The JournalNode stays up, refuses the edits and
  reads its directory again. The other two are a quorum, so clients notice nothing. It takes part again from the first
  edit log roll after the disk has recovered.
steps:
  - name: blow
    at: 2s
    disk: {failingSync: jn3}
    for: 8s
expect:
  - outage: {atMost: 1500ms}
  - failovers: {atMost: 0}
  - failed: {atMost: 0}
  - {state: {$active: active}, always: true, for: 8s}
  - {event: RoleStopped, never: true}
