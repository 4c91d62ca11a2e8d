# yaml-language-server: $schema=schema.json
drill: black-holed
title: The active NameNode is cut off from the network
lesson: |
  The process is healthy and its port is open, but all its packets are dropped, as with a dead switch port or a firewall
  rule. No connection is refused or reset, so every caller waits for a timeout: the local ZKFC for its health check
  timeout, and clients for their own. The old active is replaced, and aborts when its journal write fails.
steps:
  - name: blow
    at: 2s
    net: {isolate: active}
    for: 16s
expect:
  - event: HealthChanged
    role: $active-zkfc
    where: {to: SERVICE_NOT_RESPONDING}
    within: 12s
  - {event: BecameActive, role: $standby, within: 16s}
  - {event: BecameActive, role: $active, never: true, for: 15s}
  - outage: {atLeast: 3s, atMost: 18s}
