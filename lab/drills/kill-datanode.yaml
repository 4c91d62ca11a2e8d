# yaml-language-server: $schema=schema.json
drill: kill-datanode
title: A DataNode is killed while it is in a write pipeline
lesson: |
  A block is written through a pipeline with one DataNode per replica. When the connection breaks, the client removes
  the dead DataNode, has the others agree on the block's length under a new generation stamp, and continues. No
  acknowledged data is lost, and there is no failover. The NameNode re-replicates the blocks to the third DataNode. When
  the killed DataNode returns, its stale replicas are recognized by their generation stamp and deleted.
config:
  hadoop: {dfs.replication: 2}
workload: {files: {lanes: 3, pieces: 20}}
steps:
  - name: blow
    at: 2s
    kill: dn2
    for: 8s
expect:
  - {outage: {atMost: 3s}, of: files}
  - failed: {atMost: 0}
  - failovers: {atMost: 0}
  - {state: {dn2: up, cluster: settled}, within: 15s}
