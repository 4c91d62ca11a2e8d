# yaml-language-server: $schema=schema.json
drill: zk-quorum-lost
title: ZooKeeper loses its quorum and regains it
lesson: |
  With a majority of the servers down, there is no leader, and sessions can be neither renewed nor expired. The ZKFCs
  cannot tell who holds the lock, so they change nothing: the active stays active and HDFS keeps serving. Automatic
  failover is unavailable during this time. When the quorum returns, the sessions continue.
workload: {hdfs: {}, ensemble: {}}
steps:
  - name: blow
    at: 2s
    kill: [zk-leader, zk-follower]
    for: 10s
expect:
  - event: ZooKeeperSessionChanged
    role: $active-zkfc
    where: {to: disconnected}
    within: 6s
  - {event: BecameStandby, never: true, because: losing ZooKeeper alone changes no HA state}
  - {state: {$active: active}, always: true, for: 9s}
  - outage: {atMost: 1500ms}
  - outage: {atLeast: 5s}
    of: ensemble
  - failovers: {atMost: 0}
  - {state: {cluster: settled}, within: 30s}
