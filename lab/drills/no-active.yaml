# yaml-language-server: $schema=schema.json
drill: no-active
title: No NameNode is active for 5 s
lesson: |
  Every failover has a period in which all NameNodes are standby and answer with a StandbyException. It is often too
  short for a test to hit, so this drill holds it. A client must keep trying all NameNodes, with a backoff. One that
  tries each NameNode once fails.
steps:
  - at: 2s
    hold: no-active
    for: 5s
expect:
  - {state: {cluster: headless}, within: 4s}
  - outage: {atLeast: 4s, atMost: 12s}
  - failed: {atMost: 0}
  - {event: BecameActive, within: 15s}
