# yaml-language-server: $schema=schema.json
drill: flapping
title: The active NameNode is killed three times in a row
lesson: |
  Each failover succeeds, but availability still suffers, because each one needs time for detection, fencing and
  recovery. HDFS has no hold-down time between failovers. Each new active obtains a higher epoch and recovers its
  predecessor's edits, so nothing is lost.
steps:
  - name: first
    at: 2s
    kill: active
    for: 3s
  - name: second
    after: {event: BecameActive, role: $standby, plus: 4s}
    kill: active
    for: 3s
  - name: third
    after: {event: BecameActive, role: $active, plus: 4s}
    kill: active
    for: 3s
expect:
  - failovers: {atLeast: 3}
  - {state: {cluster: settled}, within: 20s, after: third}
  - outage: {atMost: 6s}
