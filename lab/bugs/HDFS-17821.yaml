id: HDFS-17821
product: hadoop
title: While one NameNode is down, the standby saves images without pause
harm: slowdown
description: |
  The standby uploads each checkpoint to all other NameNodes, and one failed upload counts as a failed checkpoint. While
  one of three NameNodes is down, the checkpoint period therefore never restarts, and the standby saves and uploads the
  whole image at every check, by default once a minute. It applies no edits while it saves, so it has more to catch up
  on in a failover. HDFS-15562 reports the same behaviour.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.4.3]
  fixed: [3.5.0 and later]
  evidence: >
    Up to 3.4.3, StandbyCheckpointer throws if any upload has failed. From 3.5.0 on, it throws only if more than half
    have.
  source:
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/namenode/ha/StandbyCheckpointer.java, has: 'if \((!ioes\.isEmpty\(\)|ioe != null)\)'}
exposedBy:
  - {nameNodes: 3}
signature:
  # It has at least two peers.
  - {by: namenode, text: ['to possible NNs: [', ', http'], optional: true}
  # One upload succeeds, but the checkpoint fails and is repeated.
  - {by: namenode, text: Uploaded image with txid}
  - {by: namenode, text: Exception during image upload, within: 2m}
  - {by: namenode, text: Triggering checkpoint because, within: 5m}
  - {by: namenode, text: Exception during image upload}
proof: {affected: 3.4.3, fixed: 3.5.0}
drill:
  profile: production
  topology: {nameNodes: 3}
  config:
    hadoop:
      ha.zookeeper.session-timeout.ms: 30000
      dfs.ha.log-roll.period: 1s
      dfs.ha.tail-edits.period: 1s
      dfs.namenode.checkpoint.period: 20s
      dfs.namenode.checkpoint.check.period: 1s
  workload: {hdfs: {lanes: 1, every: 200ms}}
  heal: false
  steps:
    - {name: down, kill: nn3}
    - {name: saved, after: {event: CheckpointSaved, role: nn2, limit: 90s}, wait: 12s}
trigger:
  - {state: {nn1: active, nn2: standby}, atEnd: true}
symptom:
  - {log: Triggering checkpoint because, role: nn2, times: 3, within: 12s, after: saved}
healthy:
  - {log: Checkpoint finished successfully, role: nn2, within: 30s, after: down}
  - {log: Triggering checkpoint because, role: nn2, times: 3, never: true, after: saved, for: 12s}
