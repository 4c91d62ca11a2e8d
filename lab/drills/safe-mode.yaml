# yaml-language-server: $schema=schema.json
drill: safe-mode
title: The NameNodes are in safe mode for 5 s
lesson: |
  An active NameNode in safe mode serves reads and refuses writes. Its health check passes, so there is no failover,
  and the other NameNode is of no use. Apache's client retries writes during the safe mode after a start, but not
  during one that an administrator entered, as here. The application receives the SafeModeException and must retry.
steps:
  - at: 2s
    hold: safe-mode
    for: 5s
expect:
  - {state: {$active: safe-mode}, within: 4s}
  - outage: {atLeast: 4s, atMost: 12s}
  - failed: {atLeast: 1}
  - {event: BecameActive, never: true}
