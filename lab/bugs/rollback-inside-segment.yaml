id: rollback-inside-segment
product: hadoop
foundBy: halab
title: After a rolling upgrade with in-progress tailing, a rollback fails
harm: outage
needs: rolling-upgrade
description: |
  With in-progress tailing, the standby has usually read part of the open edit log segment when it saves the rollback
  image. A rollback can discard only whole segments, so the NameNode that is started with -rollingUpgrade rollback
  exits. Nothing warns of this beforehand: the query says "Proceed with rolling upgrade".
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.5.0]
  evidence: >
    Every release can tail an open segment, saves the rollback image at the last edit that it has read, and requires
    that edit to end a segment when it rolls back.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/ha/EditLogTailer.java
      has: DFS_HA_TAILEDITS_INPROGRESS_KEY
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/ha/StandbyCheckpointer.java
      has: 'thisCheckpointTxId = img\.get(Correct)?LastAppliedOrWrittenTxId\(\)'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FileJournalManager.java
      has: 'checkState\(elf\.getLastTxId\(\) < startTxId\)'
exposedBy:
  - {key: dfs.ha.tail-edits.in-progress, is: true}
signature:
  - {by: namenode, text: [java.lang.IllegalStateException, FileJournalManager.discardEditLogSegments]}
workaround:
  text: >
    Set dfs.ha.tail-edits.in-progress to false on the NameNodes before you prepare the upgrade.
    `halab runbook rolling-upgrade` checks this. If you have observers, first move clients off observer reads, to
    ConfiguredFailoverProxyProvider.
  config:
    # Observer reads need the second key.
    hadoop: {dfs.ha.tail-edits.in-progress: false, dfs.namenode.state.context.enabled: true}
  cost:
    verified: After a write, reads from observers wait until the next edit log roll, by default every two minutes.
    before:
      pause:
        - run: {command: hdfs haadmin -transitionToObserver --forcemanual $standby, stdin: "y\n"}
        - run: hdfs dfs -mkdir /new
        - {name: read-active, run: hdfs dfs -ls -d /new}
        - name: read-observer
          run:
            command: >-
              hdfs dfs -D
              dfs.client.failover.proxy.provider.hdfs-cluster=org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider
              -ls -d /new
            background: true
        - {wait: 10s}
        - run: hdfs dfsadmin -rollEdits
        - {wait: 4s}
        - run: {command: hdfs haadmin -transitionToStandby --forcemanual $standby, stdin: "y\n"}
    expect:
      - {output: drwx, within: 10s, after: read-active}
      - {output: drwx, never: true, for: 10s, after: read-observer}
      - {output: drwx, within: 30s, after: read-observer}
proof: {affected: 3.5.0}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2}
  config:
    hadoop:
      dfs.ha.tail-edits.in-progress: true
      dfs.ha.tail-edits.period: 1s
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    # The pause only rules out that the standby tails in the instant between two segments.
    - {name: pause, pause: $standby}
    - run: hdfs dfsadmin -rollingUpgrade prepare
    - resume: $standby
    - name: query
      after: {log: Checkpoint finished successfully, role: $standby, limit: 60s}
      run: hdfs dfsadmin -rollingUpgrade query
    - run: hdfs dfs -mkdir -p /made/during/upgrade
    - stop: $standby
    - stop: $active
    - name: rollback
      run: {command: hdfs --daemon start namenode -rollingUpgrade rollback, on: $active, exit: [0, 1]}
trigger:
  - {output: Proceed with rolling upgrade, within: 30s, after: query}
symptom:
  - {log: FileJournalManager.discardEditLogSegments, role: $active, within: 40s, after: rollback}
  - {ends: $active, reason: IllegalStateException, within: 40s, after: rollback}
healthy:
  - {state: {$active: active}, atEnd: true}
