# yaml-language-server: $schema=schema.json
drill: rolling-restart
title: A rolling restart without an outage
lesson: |
  The cluster is restarted one process at a time, and no client waits longer than 2 s. Restart the standby, fail over to
  it gracefully, and restart the other NameNode. Then restart the JournalNodes and ZooKeeper servers one at a time. A
  restarted JournalNode takes part again only from the next segment (dfs.ha.log-roll.period), so wait for that before
  you restart the next one. Otherwise two of three are missing and the active aborts. In this order, no quorum is ever
  lost.
workload: {hdfs: {client: configured}}
steps:
  - {at: 1s, restart: $standby}
  - name: failover
    after: {state: {cluster: settled}, plus: 2s}
    run: hdfs haadmin -failover $active $standby
  - after: {state: {cluster: settled}, plus: 2s}
    restart: $active
  - {wait: 1s}
  - {restart: jn1}
  - after: {event: SegmentStarted, role: jn1, plus: 1s}
    restart: jn2
  - after: {event: SegmentStarted, role: jn2, plus: 1s}
    restart: jn3
  - after: {event: SegmentStarted, role: jn3, plus: 1s}
    restart: zk-follower
  - name: last
    after: {state: {cluster: settled}, plus: 2s}
    restart: $active-zkfc
expect:
  - outage: {atMost: 2s}
  - failed: {atMost: 0}
  - {event: BecameActive, role: $standby, within: 5s, after: failover}
  - {event: QuorumLost, never: true, after: start}
  - {state: {cluster: settled}, within: 20s, after: last}
