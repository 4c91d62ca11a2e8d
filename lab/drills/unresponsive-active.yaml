# yaml-language-server: $schema=schema.json
drill: unresponsive-active
title: The active NameNode does not answer clients for 5 s
lesson: |
  The NameNode accepts connections and never replies, as when all its RPC handlers are blocked. No error arrives. A
  client without a call timeout waits for as long as the state lasts; one with a timeout must retry.
steps:
  - at: 2s
    hold: unresponsive
    for: 5s
expect:
  - outage: {atLeast: 4s, atMost: 12s}
  - failed: {atMost: 0}
  - {state: {cluster: settled}, within: 20s}
