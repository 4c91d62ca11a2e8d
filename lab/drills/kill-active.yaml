# yaml-language-server: $schema=schema.json
drill: kill-active
title: The active NameNode is killed
lesson: |
  When the process dies, the operating system closes its connections, so its ZKFC detects the failure immediately. The
  ZKFC leaves the election and closes its session, which deletes the lock, and the other ZKFC takes over. No session has
  to expire, which makes this the fastest kind of automatic failover. The old active cannot be asked to become standby,
  so it is fenced. After a restart it rejoins as a standby.
topology: book
profile: fast
steps:
  - name: blow
    at: 2s
    kill: active
    for: 6s
expect:
  - event: HealthChanged
    role: $active-zkfc
    where: {to: SERVICE_NOT_RESPONDING}
    within: 1s
  - event: ActiveFenced
    where: {target: $active}
    within: 3s
  - event: BecameActive
    role: $standby
    within: 3s
  - outage: {atMost: 4s}
  - {event: SessionExpired, never: true, because: the ZKFC closes its session itself}
  - {state: {$standby: active, $active: standby, cluster: settled}, within: 15s}
