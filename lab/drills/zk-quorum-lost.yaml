# yaml-language-server: $schema=schema.json
drill: zk-quorum-lost
title: ZooKeeper loses its quorum and regains it
lesson: |
  Without a quorum there is no automatic failover, but HDFS keeps serving. Here the leader is lost, and the sessions
  continue later. If both followers are lost instead, the active's ZKFC often reconnects to the leader, fails to write
  and gives up its session. When the quorum returns, the active is then demoted until that old session expires.
workload: {hdfs: {}, ensemble: {}}
steps:
  - name: blow
    at: 2s
    kill: [zk-leader, zk:minority]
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
