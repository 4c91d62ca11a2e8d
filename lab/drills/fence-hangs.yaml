# yaml-language-server: $schema=schema.json
drill: fence-hangs
title: The fencing script hangs
lesson: |
  shell(...) has no timeout, so a script that hangs blocks its ZKFC indefinitely. That ZKFC holds the lock, so no
  NameNode becomes active, even though one is ready. An operator must kill the ZKFC to release the lock. Give every
  fencing script a timeout of its own.
config:
  hadoop:
    dfs.ha.fencing.methods: shell(sleep 3600)
steps:
  - name: blow
    at: 2s
    kill: active
  - name: repaired
    after: {step: blow, plus: 12s}
    start: $active
  - name: way-out
    after: {step: repaired, plus: 2s}
    kill: $standby-zkfc
    for: 6s
expect:
  - {event: FencingStarted, role: $standby-zkfc, within: 3s}
  - {event: BecameActive, never: true, for: 12s, because: the fencing script is still running}
  - {event: ActiveFenced, never: true}
  - {event: BecameActive, role: $active, within: 12s, after: way-out}
  - outage: {atLeast: 12s}
