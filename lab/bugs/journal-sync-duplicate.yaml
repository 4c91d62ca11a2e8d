id: journal-sync-duplicate
product: hadoop
title: After a crash during a log roll, a synced JournalNode refuses recovery
harm: redundancy
description: |
  A JournalNode that missed edits keeps its incomplete segment, and its syncer downloads the finalized one beside it.
  It then refuses every recovery of that segment. This matters only if the active dies during a log roll, and no
  NameNode takes over before the syncer runs. If one more JournalNode is down, each promotion then aborts.
foundBy: halab
releases:
  affected: [3.1.2 to 3.5.0]
  unaffected: [2.10.0 to 2.10.2]
  evidence: >
    Hadoop 2 has no JournalNodeSyncer. In the later releases, Journal.moveTmpSegmentToCurrent leaves the incomplete
    segment in place, and getSegmentInfo accepts only one file for a transaction id.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/qjournal/server/Journal.java
      has: 'boolean moveTmpSegmentToCurrent\((?:(?![iI]nProgress|[sS]tale)[^]){0,1500}return success'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/qjournal/server/Journal.java
      has: 'getSegmentInfo\(long segmentTxId\)[^]{0,100}fjm\.getLogFile\(segmentTxId\)'
exposedBy:
  - {key: dfs.journalnode.enable.sync, is: true}
  - {journalNodes: 3}
signature:
  - {by: namenode, text: [recoverUnfinalizedSegments failed for required journal, More than one log segment]}
proof: {affected: 3.5.0}
drill:
  profile: production
  topology: {nameNodes: 2}
  config:
    hadoop:
      dfs.journalnode.sync.interval: 1000
      ha.zookeeper.session-timeout.ms: 30000
      dfs.ha.zkfc.nn.http.timeout.ms: 1000
      dfs.ha.log-roll.period: 600s
      dfs.client.failover.max.attempts: 1
      ipc.client.connect.max.retries: 1
  workload: none
  heal: false
  steps:
    # Without its ZKFC, nn2 does not take over before the syncer has run.
    - {stop: zkfc2}
    - {restart: jn1}
    - {run: hdfs dfs -mkdir /missed}
    # The delay widens the moment between the start of a segment and its first edit.
    - {net: {delay: {from: nn1, to: [jn2, jn3], by: 4s, oneWay: true}}}
    - {name: roll, run: {command: hdfs dfsadmin -rollEdits, background: true, exit: [0, 1, 255]}}
    - {name: crash, after: {log: Starting log segment at, role: nn1, plus: 2s, limit: 60s}, kill: nn1}
    - {wait: 5s}
    - {stop: jn3}
    - {name: promote, start: zkfc2}
    - {after: {log: "/Couldn't make NameNode|Successfully transitioned .* to active/", role: zkfc2, limit: 90s}, wait: 1s}
trigger:
  - {log: Downloaded file edits_, role: jn1, within: 60s, after: roll}
  - {log: Aborting move to final file, role: jn1, never: true, after: promote}
  - {state: {jn1: up, jn2: up, jn3: down}, atEnd: true}
symptom:
  - {log: More than one log segment, role: nn2, within: 60s, after: promote}
  - {ends: nn2, reason: recoverUnfinalizedSegments failed, within: 60s, after: promote}
healthy:
  - {state: {nn2: active}, atEnd: true}
