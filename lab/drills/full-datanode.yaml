# yaml-language-server: $schema=schema.json
drill: full-datanode
title: A DataNode's disk is full
lesson: |
  The write pipeline fails at the DataNode with the full disk, and the client continues with the others. No acknowledged
  data is lost, and there is no failover. The missing replicas are created once there is space again.
config:
  hadoop: {dfs.replication: 2}
workload: {files: {lanes: 3}}
steps:
  - name: blow
    at: 2s
    disk: {full: dn3}
    for: 6s
expect:
  - {outage: {atMost: 5s}, of: files}
  - failovers: {atMost: 0}
  - {state: {$active: active}, always: true, for: 8s}
