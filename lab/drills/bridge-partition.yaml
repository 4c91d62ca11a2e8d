# yaml-language-server: $schema=schema.json
drill: bridge-partition
title: The ZooKeeper leader and one follower are partitioned, but both reach the third server
lesson: |
  In a bridge partition, each of the two separated servers still forms a majority with the third. The leader continues
  with the third server. The follower times out after syncLimit ticks, starts an election and learns of a leader that it
  cannot reach. It serves no clients until the partition ends, and there are never two leaders. HDFS is affected only if
  a ZKFC is connected to that follower. Its pings no longer reach the leader, and if the session timeout is no longer
  than syncLimit ticks, the session can expire before the ZKFC notices. If it is the active's ZKFC, the other NameNode
  takes over cleanly.
workload: {hdfs: {}, ensemble: {}}
steps:
  - name: blow
    at: 2s
    net: {cut: {from: zk-leader, to: zk-follower}}
    for: 10s
expect:
  - {event: LeaderEstablished, never: true, for: 9s}
  - {state: {$zk-follower: looking}, within: 6s}
  - outage: {atMost: 2s}
  - failovers: {atMost: 1}
  - outage: {atMost: 12s}
    of: ensemble
  - {state: {cluster: settled}, within: 25s}
