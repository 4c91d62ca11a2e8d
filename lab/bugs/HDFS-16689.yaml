id: HDFS-16689
product: hadoop
title: If a JournalNode lags during a failover, the standby aborts
harm: outage
description: |
  With in-progress tailing, a standby that takes over reads its missing edits from the first majority of JournalNodes
  that answers. If one of those lags, it reads nothing and considers itself up to date. It then finds the unread edits
  as it opens its own segment, and exits. No NameNode is active until one is restarted.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.3 to 3.1.4, 3.2.1 to 3.3.6]
  fixed: [3.4.0 and later]
  unaffected: [3.1.2, 3.2.0]
  evidence: >
    The affected releases tail edits by RPC, and use that path during a failover too. From 3.4.0 on, EditLogTailer
    turns it off for the final catch-up.
  source:
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/qjournal/client/QuorumJournalManager.java, has: selectRpcInputStreams}
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/namenode/ha/EditLogTailer.java, lacks: 'doTailEdits\(false\)'}
exposedBy:
  - {key: dfs.ha.tail-edits.in-progress, is: true}
  - {journalNodes: 1}
signature:
  - {by: namenode, text: Selected loggers with, optional: true}
  - {by: namenode, text: Cannot start writing at txid}
workaround:
  text: >
    Set dfs.ha.tail-edits.in-progress to false. If you have observers, first move clients off observer reads, to
    ConfiguredFailoverProxyProvider.
  config:
    # Observer reads need the second key.
    hadoop: {dfs.ha.tail-edits.in-progress: false, dfs.namenode.state.context.enabled: true}
  cost:
    verified: After a write, reads from observers wait until the next edit log roll, by default every two minutes.
    before:
      delay:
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
proof: {affected: 3.3.6, fixed: 3.4.0}
drill:
  profile: production
  topology: {nameNodes: 2}
  config:
    hadoop:
      dfs.ha.tail-edits.in-progress: true
      dfs.ha.tail-edits.period: 1s
      dfs.ha.log-roll.period: 600s
      dfs.ha.zkfc.nn.http.timeout.ms: 1000
      ha.zookeeper.session-timeout.ms: 30000
  workload: {hdfs: {lanes: 1, every: 100ms}}
  heal: false
  steps:
    # jn1 falls behind, and answers the standby before jn2 does.
    - {name: delay, at: 2s, net: {delay: {from: $standby, to: jn2, by: 1s}}}
    - {name: lag, net: {cut: {from: $active, to: jn1}}}
    - {wait: 4s}
    - {name: crash, kill: $active}
    - {after: {log: Catching up to latest edits from old active, role: $standby, limit: 90s}, wait: 1s}
trigger:
  - {acknowledged: {atLeast: 30}, because: too few edits were written while jn1 was cut off}
symptom:
  - {ends: $standby, reason: Cannot start writing at txid, within: 30s, after: crash}
healthy:
  - {state: {$standby: active}, atEnd: true}
  - {outage: {atMost: 60s}}
