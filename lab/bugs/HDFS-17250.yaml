id: HDFS-17250
product: hadoop
title: After the active's host is lost, a third NameNode's log rolls time out
harm: slowdown
description: |
  With three NameNodes, the active's host is lost and another NameNode takes over. The remaining standby asks the lost
  host to roll the edit log, and times out. Its interrupted thread then uses up all retries at once and stops at the
  lost host again, so every later roll times out too. Each timeout holds up tailing, by default for a minute. The
  interrupted calls can still reach the new active, and then roll its log several times.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.3.6]
  fixed: [3.4.0 and later]
  evidence: >
    The affected releases cancel a roll that times out. From 3.4.0 on, EditLogTailer stops trying further NameNodes
    once its thread is interrupted.
  source:
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/namenode/ha/EditLogTailer.java, has: 'future\.cancel\(true\)'}
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/namenode/ha/EditLogTailer.java, lacks: isInterrupted}
exposedBy:
  - {nameNodes: 3}
signature:
  # It has at least two peers.
  - {by: namenode, text: ['to possible NNs: [', ', http'], optional: true}
  - {by: namenode, text: [Exception from remote name node, Interrupt], times: 3, within: 5s}
  # Another NameNode is active, but the next roll times out too.
  - {by: namenode, text: Start loading edits file}
  - {by: namenode, text: Unable to finish rolling edits, within: 5m}
proof: {affected: 3.3.6, fixed: 3.4.0}
drill:
  profile: production
  topology: {nameNodes: 3}
  config:
    hadoop:
      ha.zookeeper.session-timeout.ms: 10000
      dfs.ha.zkfc.nn.http.timeout.ms: 1000
      ha.failover-controller.graceful-fence.rpc-timeout.ms: 1000
      ha.failover-controller.graceful-fence.connection.retries: 0
      dfs.ha.log-roll.period: 2s
      dfs.ha.tail-edits.period: 1s
      dfs.ha.tail-edits.rolledits.timeout: 3
  workload: {hdfs: {lanes: 1, every: 200ms}}
  heal: false
  steps:
    # Only nn2 can take over, so nn3 is the remaining standby.
    - {stop: zkfc3}
    - name: lost
      after: {log: Triggering log roll, role: nn3, plus: 1s, limit: 60s}
      powerLoss: m1
    - {name: later, after: {event: BecameActive, role: nn2, plus: 5s, limit: 90s}, wait: 15s}
trigger:
  - {log: Unable to finish rolling edits, role: nn3, within: 60s, after: lost}
symptom:
  - {log: Unable to finish rolling edits, role: nn3, times: 3, within: 15s, after: later}
healthy:
  - {log: Unable to finish rolling edits, role: nn3, never: true, after: later}
  - {log: Start loading edits file, role: nn3, within: 15s, after: later}
