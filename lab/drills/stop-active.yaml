# yaml-language-server: $schema=schema.json
drill: stop-active
title: The active NameNode is stopped
lesson: |
  `hdfs --daemon stop namenode` sends SIGTERM. The NameNode logs the signal and exits, but it neither becomes standby nor
  finalizes its edit log segment. For the rest of the cluster, this is a crash: its ZKFC sees the broken connection and
  gives up the lock, and the other ZKFC fences the stopped NameNode before it promotes the standby.
steps:
  - name: stop
    at: 2s
    stop: active
    for: 6s
expect:
  - {log: 'RECEIVED SIGNAL 15: SIGTERM', role: $active, within: 2s}
  - {event: ActiveFenced, where: {target: $active}, within: 4s}
  - {event: BecameActive, role: $standby, within: 4s}
  - outage: {atMost: 5s}
  - {event: SessionExpired, never: true, because: the running ZKFC closes its session itself}
  - {state: {$standby: active, $active: standby, cluster: settled}, within: 15s}
