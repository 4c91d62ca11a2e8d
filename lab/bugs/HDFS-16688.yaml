id: HDFS-16688
product: hadoop
title: If a peer's name is missing at its start, a JournalNode never syncs
harm: redundancy
description: |
  A JournalNode resolves its peers' names when it gets its first request after a start. If one name is missing then, it
  does not start the thread that copies missing segments from its peers, until its next restart. It takes new edits and
  looks healthy, but the edits that it missed keep one copy too few.
releases:
  affected: [3.1.2 to 3.5.0]
  unaffected: [2.10.0 to 2.10.2]
  evidence: >
    JournalNodeSyncer gets its peers from a method that throws on the first name that does not resolve. The pull
    request that would change this (4725) was closed. Hadoop 2.10 has no syncer.
  source:
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/qjournal/server/JournalNodeSyncer.java, has: 'Util\.getLoggerAddresses'}
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/common/Util.java, has: 'isUnresolved\(\)\) \{\s*throw'}
exposedBy:
  - {hostNamesIn: dfs.namenode.shared.edits.dir}
  - {key: dfs.journalnode.enable.sync, is: true}
signature:
  - {by: journalnode, text: Could not parse JournalNode addresses}
  - {by: journalnode, text: Journal Syncing cannot be done}
workaround:
  text: >
    Give each JournalNode an IP address that outlives its pod, such as that of a ClusterIP Service of its own, and list
    these addresses in dfs.namenode.shared.edits.dir.
  topology: pods/fixed-addresses.yaml
  config:
    hadoop: {dfs.namenode.shared.edits.dir: 'qjournal://192.0.2.1:8485;192.0.2.2:8485;192.0.2.3:8485/hdfs-cluster'}
  cost:
    # SaslRpcClient replaces _HOST with the name that it finds for the address. A lab's principals have no _HOST.
    unverified: >
      With Kerberos and _HOST in dfs.journalnode.kerberos.principal, each address may need a reverse DNS entry with the
      host name in that JournalNode's principal.
proof: {affected: 3.5.0}
drill:
  profile: production
  topology: pods
  config:
    hadoop:
      dfs.journalnode.sync.interval: 2000
      dfs.ha.log-roll.period: 600s
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    # jn1 misses a whole segment, and returns while the name of jn3 is missing.
    - {stop: jn1}
    - {run: hdfs dfsadmin -rollEdits}
    - {run: hdfs dfsadmin -rollEdits}
    - {name: vanished, net: {unresolve: jn3}}
    - {name: back, start: jn1}
    - {run: hdfs dfsadmin -rollEdits}
    - {after: {event: SegmentStarted, role: jn1, limit: 60s}, heal: vanished}
    - {name: roll, run: hdfs dfsadmin -rollEdits}
    - {wait: 20s}
trigger:
  - {event: SegmentStarted, role: jn1, within: 20s, after: roll, because: jn1 took no new edits}
symptom:
  - {log: Journal Syncing cannot be done, role: jn1, within: 90s, after: back}
  - {log: Downloaded file, role: jn1, never: true, after: back}
healthy:
  - {log: Downloaded file, role: jn1, within: 50s, after: back}
