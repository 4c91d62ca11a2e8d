id: HDFS-17368
product: hadoop
title: After a full disk, a standby stays in safe mode and cannot take over
harm: outage
description: |
  An active NameNode enters safe mode when its disk is nearly full, and stays in it as a standby, which does not check
  whether space was freed. With dfs.ha.nn.not-become-active-in-safemode, which exists from 3.3.0 on, it then fails every
  health check, so no failover can make it active. The drill imitates the full disk by renaming a directory in
  dfs.namenode.resource.checked.volumes, for which Java then reports no space.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.4.3]
  fixed: [3.5.0 and later]
  evidence: From 3.5.0 on, FSNamesystem leaves this safe mode when it starts the standby's services.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSNamesystem.java
      has: 'enterSafeMode\(true\)'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSNamesystem.java
      lacks: Standby should not enter safe mode
exposedBy:
  - {key: dfs.ha.nn.not-become-active-in-safemode, is: true}
signature:
  - {by: namenode, text: NameNode low on available disk space. Entering safe mode}
  - by: namenode
    text: Starting services required for standby state
    unless: [Leaving safe mode after, 'STARTUP_MSG: Starting']
  - by: namenode
    text: report UNHEALTHY to ZKFC in Safemode
    times: 10
    unless: [Leaving safe mode after, 'STARTUP_MSG: Starting']
workaround:
  text: After freeing the space, follow `halab runbook leave-safe-mode` for that NameNode.
  before:
    crash:
      - run: hdfs dfsadmin -safemode leave
  cost:
    unverified: >
      None is known, unless the NameNode still waits for block reports. It would then treat the unreported blocks as
      missing, so the runbook checks this first.
proof: {affected: 3.4.3, fixed: 3.5.0}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2}
  config:
    hadoop:
      dfs.ha.nn.not-become-active-in-safemode: true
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
    - {name: crash, kill: $standby}
trigger:
  - {log: NameNode low on available disk space, role: $active, within: 30s, after: full}
symptom:
  # The NameNode gives this reason only if it has found enough space.
  - {log: report UNHEALTHY to ZKFC in Safemode, role: $active, times: 10, within: 30s, after: crash}
  - {state: {cluster: headless}, atEnd: true}
healthy:
  - {state: {$active: active}, atEnd: true}
