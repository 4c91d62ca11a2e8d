id: HDFS-16836
product: hadoop
title: After missing a rolling upgrade, a standby checkpoints in a busy loop
harm: slowdown
needs: rolling-upgrade
description: |
  A standby that reads the start and the finalization of a rolling upgrade together, for example because it was down
  meanwhile, still tries to save a rollback image. That is impossible after the finalization, so it tries again without
  a pause. It floods its log, and saves a whole image whenever it has read new edits.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.3.5]
  fixed: [3.3.6 and later]
  evidence: >
    From 3.3.6 on, FSEditLogLoader withdraws the request for a rollback image when it replays the finalization.
    Apache's changelog lists the fix under 3.3.5, but that release lacks it and shows the bug.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSEditLogLoader.java
      has: 'triggerRollbackCheckpoint\(\)'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSEditLogLoader.java
      lacks: 'setNeedRollbackFsImage\(false\)'
signature:
  - {by: namenode, text: Triggering a rollback fsimage for rolling upgrade, times: 10, within: 10s}
  - {by: namenode, text: has not received any transactions since the last checkpoint}
workaround:
  text: Restart that standby once it has saved an image.
  before:
    observe:
      - {after: {log: Checkpoint finished successfully, role: $standby, limit: 60s}, stop: $standby}
      - name: failover
        after: {event: HealthChanged, where: {to: SERVICE_NOT_RESPONDING}}
        run: {command: hdfs haadmin -failover $active $standby, exit: [0, 255]}
      - {name: write, run: {command: [sh, -c, hdfs dfs -mkdir /during && echo written], exit: [0, 1]}}
      - {start: $standby}
  cost:
    verified: Writes continue, but with two NameNodes no failover is possible until the standby is back.
    expect:
      - {output: Cannot be failover target, within: 10s, after: failover}
      - {output: written, within: 10s, after: write}
proof: {affected: 3.3.5, fixed: 3.3.6}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2}
  config:
    hadoop:
      dfs.ha.tail-edits.period: 20ms
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    - pause: $standby
    - run: hdfs dfsadmin -rollingUpgrade prepare
    - {name: finalize, run: hdfs dfsadmin -rollingUpgrade finalize}
    # The tailer then holds the checkpoint lock most of the time. At full speed, the loop rotates the log in a second.
    - net: {delay: {from: $standby, to: journalnode, by: 300ms}}
    - resume: $standby
    - {after: {log: edits file(s), role: $standby, limit: 60s}, run: hdfs dfs -mkdir /new}
    - {name: observe, wait: 1s}
trigger:
  - {output: Rolling upgrade is finalized, within: 30s, after: finalize}
symptom:
  - {log: Triggering a rollback fsimage, role: $standby, times: 50, within: 30s, after: observe}
healthy:
  - {log: Triggering a rollback fsimage, role: $standby, times: 2, never: true, after: observe}
  - {state: {$standby: standby}, atEnd: true}
