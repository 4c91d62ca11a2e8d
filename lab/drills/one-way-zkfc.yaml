# yaml-language-server: $schema=schema.json
drill: one-way-zkfc
title: Traffic from the active's ZKFC to ZooKeeper is dropped
lesson: |
  The link fails in one direction: the ZKFC can receive from the ensemble, but the ensemble receives nothing from it.
  Without pings, the session expires as if the ZKFC had died. The ZKFC notices that it gets no replies and that it may
  have lost the lock. Its NameNode is healthy, and becomes standby when the other ZKFC requests it.
steps:
  - name: blow
    at: 2s
    net: {cut: {from: active-zkfc, to: zookeeper, oneWay: true}}
    for: 10s
expect:
  - {event: SessionExpired, within: 5s}
  - event: ActiveFenced
    where: {target: $active, method: transitionToStandby}
    within: 6s
  - {event: BecameActive, role: $standby, within: 7s}
  - outage: {atMost: 4s}
  - {state: {$standby: active, $active: standby}, within: 20s}
