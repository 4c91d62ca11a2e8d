# yaml-language-server: $schema=schema.json
drill: zk-slow
title: ZooKeeper's disks are slow
lesson: |
  Every ZooKeeper write waits for the disks of a majority, but pings and reads do not. Sessions therefore stay alive and
  the lock does not move, while every write is slow. A failover would be slow too. HDFS itself is unaffected.
workload: {hdfs: {}, ensemble: {}}
steps:
  - name: blow
    at: 2s
    disk: {slow: {on: zookeeper, by: 600ms}}
    for: 10s
expect:
  - outage: {atLeast: 500ms}
    of: ensemble
  - outage: {atMost: 1500ms}
  - failovers: {atMost: 0}
  - {event: LockLost, never: true}
  - {state: {cluster: settled}, within: 20s}
