# yaml-language-server: $schema=schema.json
drill: namenode-in-startup
title: The former active NameNode is in startup for 5 s
lesson: |
  While a NameNode loads its image, it refuses RPC connections, but its HTTP port is open and answers WebHDFS requests
  with a RetriableException. The other NameNode becomes active meanwhile. A client must retry that exception. If it
  retries only on the same NameNode, it waits for the whole startup.
steps:
  - at: 2s
    hold: startup
    for: 5s
expect:
  - {event: BecameActive, role: $standby, within: 5s}
  - failed: {atMost: 0}
  - {state: {$standby: active, $active: standby}, within: 20s}
