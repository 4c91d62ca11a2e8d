id: HDFS-4957
product: hadoop
title: If one JournalNode's name is missing, the standby cannot take over
harm: outage
description: |
  A NameNode resolves the name of every JournalNode when it starts or changes its HA state. If one lookup fails, it
  exits, although a majority of the JournalNodes is running. On Kubernetes a pod's name disappears with the pod, so
  losing one node that runs a JournalNode and the active NameNode leaves no active.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.5.0]
  evidence: >
    In all of these releases, the code that turns the qjournal URI into addresses throws on the first name that does
    not resolve. It is in QuorumJournalManager in 2.10, and in Util from 3.1 on.
  source:
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/qjournal/client/QuorumJournalManager.java, has: 'isUnresolved\(\)\) \{\s*throw|Util\.getAddressesList'}
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/common/Util.java, has: 'isUnresolved\(\)\) \{\s*throw|^(?![\s\S]*getAddressesList)'}
exposedBy:
  - {hostNamesIn: dfs.namenode.shared.edits.dir}
signature:
  - {by: namenode, text: [Unable to construct journal, UnknownHostException]}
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
    hadoop: {ha.zookeeper.session-timeout.ms: 30000}
  workload: none
  heal: false
  steps:
    - {kill: jn3}
    - {net: {unresolve: jn3}}
    - {name: crash, kill: $active}
    - {after: {log: Stopping services started for standby state, role: $standby, limit: 90s}, wait: 1s}
trigger:
  - {state: {jn1: up, jn2: up}, atEnd: true, because: the JournalNodes lost their majority}
symptom:
  - {ends: $standby, reason: Unable to construct journal, within: 30s, after: crash}
healthy:
  - {state: {$standby: active}, atEnd: true}
