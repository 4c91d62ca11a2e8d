id: HDFS-17231
product: hadoop
title: After a full disk is cleared, a NameNode stays in safe mode
harm: outage
description: |
  An active NameNode enters safe mode when its disk is nearly full, and does not leave it when space is freed. It
  reports that it is healthy again, so a later failover makes it active, and it rejects every write. The drill imitates
  the full disk by renaming a directory in dfs.namenode.resource.checked.volumes, for which Java then reports no space.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.3.6]
  fixed: [3.4.0 and later]
  evidence: From 3.4.0 on, the resource monitor in FSNamesystem leaves this safe mode when it finds enough space.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSNamesystem.java
      has: 'enterSafeMode\(true\)'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSNamesystem.java
      lacks: sufficient available resources
signature:
  - {by: namenode, text: NameNode low on available disk space. Entering safe mode}
  - {by: namenode, text: Starting services required for active state, unless: Leaving safe mode after}
  - {by: namenode, text: [SafeModeException, Resources are low on NN], unless: NameNode low on available disk space}
workaround:
  text: After freeing the space, follow `halab runbook leave-safe-mode` for that NameNode, even if it is a standby.
  before:
    crash:
      - run: hdfs dfsadmin -safemode leave
  cost:
    unverified: >
      None is known, unless the NameNode still waits for block reports. It would then treat the unreported blocks as
      missing, so the runbook checks this first.
proof: {affected: 3.3.6, fixed: 3.4.0}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2}
  config:
    hadoop:
      dfs.namenode.resource.checked.volumes: /volume
      dfs.namenode.resource.du.reserved: 1
      dfs.namenode.resource.check.interval: 500
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    # The pause lets the NameNode's own check notice the disk before the failover ends that check.
    - {pause: active-zkfc, as: zkfc}
    - {name: full, run: {command: [bash, -c, 'mv "$HALAB_ROOT/volume" "$HALAB_ROOT/away"'], on: $active}}
    - {after: {log: Entering safe mode, role: $active}, resume: $zkfc}
    - after: {event: BecameActive, role: $standby, limit: 60s}
      run: {command: [bash, -c, 'mv "$HALAB_ROOT/away" "$HALAB_ROOT/volume"'], on: $active}
    - after: {event: HealthChanged, role: $zkfc, where: {to: SERVICE_HEALTHY}}
      run: hdfs dfs -mkdir /first
    - {name: crash, kill: $standby}
    - name: write
      after: {event: BecameActive, role: $active, limit: 60s, plus: 3s}
      run: {command: [bash, -c, 'hdfs dfs -mkdir /second && echo created'], exit: [0, 1]}
trigger:
  - {log: NameNode low on available disk space, role: $active, within: 30s, after: full}
symptom:
  - {output: Name node is in safe mode, within: 15s, after: write}
healthy:
  - {output: created, within: 15s, after: write}
