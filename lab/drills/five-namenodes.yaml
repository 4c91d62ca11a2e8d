# yaml-language-server: $schema=schema.json
drill: five-namenodes
title: Five NameNodes and two failovers
lesson: |
  A nameservice can have several standbys. All their ZKFCs compete for the same lock: one acquires it and the others
  keep waiting. A second failover shortly afterwards works like the first, so the service survives the loss of two
  NameNodes. Clients have more addresses to try, and may take longer to find the active.
topology: {nameNodes: 5}
steps:
  - name: first
    at: 2s
    kill: active
    for: 12s
  - name: second
    after: {event: BecameActive, plus: 3s}
    kill: active
    for: 8s
expect:
  - {event: BecameActive, within: 4s, after: first}
  - {event: BecameActive, within: 4s, after: second}
  - failovers: {atLeast: 2}
  - outage: {atMost: 5s}
  - {state: {cluster: settled}, within: 25s, after: second}
