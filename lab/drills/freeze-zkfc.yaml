# yaml-language-server: $schema=schema.json
drill: freeze-zkfc
title: The active's ZKFC freezes for longer than its session timeout
lesson: |
  The NameNode is healthy, but its ZKFC sends no pings to ZooKeeper, so the session expires and the lock is deleted. The
  other ZKFC acquires the lock and asks the old active to become standby, which it does immediately. When the frozen
  ZKFC resumes, it finds that its session has expired and rejoins the election as a standby.
steps:
  - name: blow
    at: 2s
    pause: active-zkfc
    for: 8s
expect:
  - {event: SessionExpired, within: 5s}
  - event: ActiveFenced
    where: {target: $active, method: transitionToStandby}
    within: 6s
  - {event: BecameActive, role: $standby, within: 7s}
  - event: ZooKeeperSessionChanged
    role: $active-zkfc
    where: {to: expired}
    within: 14s
  - {state: {$standby: active, $active: standby}, within: 16s}
  - outage: {atMost: 4s}
