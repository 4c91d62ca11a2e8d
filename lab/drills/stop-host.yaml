# yaml-language-server: $schema=schema.json
drill: stop-host
title: The active's host is shut down in order
lesson: |
  A shutdown or `docker stop` ends the ZKFC together with its NameNode. A stopped ZKFC does not close its ZooKeeper
  session, so it keeps the lock until that session expires, and no NameNode is active meanwhile. With the default
  ha.zookeeper.session-timeout.ms, writes wait for about 10 s. Before planned maintenance, follow
  `halab runbook hand-over`. The drill hand-over-then-stop shows the difference.
steps:
  - name: shutdown
    at: 2s
    stop: active-host
    for: 10s
expect:
  - {event: SessionExpired, within: 7s}
  - {event: BecameActive, role: $standby, within: 10s}
  - phase: {atLeast: 1s}
    of: expire
  - outage: {atLeast: 1s, atMost: 10s}
  - {state: {$standby: active, $active: standby, cluster: settled}, within: 30s}
