# yaml-language-server: $schema=schema.json
drill: kill-zkfc
title: The active's ZKFC is killed
lesson: |
  The NameNode is healthy and keeps serving, but its ZKFC's session is no longer renewed. ZooKeeper deletes the
  ephemeral lock after ha.zookeeper.session-timeout.ms, and only then can the other ZKFC acquire it. The old active
  becomes standby on request, so no fencing method runs. The session timeout determines the failover time. A shorter
  timeout makes this failover faster, but makes a brief ZooKeeper disruption more likely to cause one.
steps:
  - name: blow
    at: 2s
    kill: active-zkfc
    for: 10s
expect:
  - {event: SessionExpired, within: 5s}
  - event: ActiveFenced
    role: $standby-zkfc
    where: {target: $active, method: transitionToStandby}
    within: 6s
  - {event: BecameStandby, role: $active, within: 6s}
  - {event: BecameActive, role: $standby, within: 7s}
  - phase: {atLeast: 1s}
    of: expire
  - outage: {atMost: 4s}
  - {event: QuorumLost, never: true}
  - {state: {cluster: settled}, within: 20s}
