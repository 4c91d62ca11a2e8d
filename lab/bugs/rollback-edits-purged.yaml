id: rollback-edits-purged
product: hadoop
foundBy: halab
title: After a long rolling upgrade, a rollback lacks the edits that it needs
harm: outage
needs: rolling-upgrade
description: |
  A rollback needs the edit log segment that follows the rollback image, but checkpoints purge it like any other, by
  default after about a million edits. The query still says "Proceed with rolling upgrade". The NameNode that is started
  with -rollingUpgrade rollback then reports a gap and exits. The drill retains no extra edits, to get there at once.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.5.0]
  evidence: >
    In every release, a rollback requires two edits after the rollback image, and NNStorageRetentionManager considers
    only ordinary images when it purges edits.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSImage.java
      has: 'toAtLeastTxId = imageFiles\.get\(0\)\.getCheckpointTxId\(\) \+ 2'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/NNStorageRetentionManager.java
      has: 'minimumRequiredTxId = minImageTxId \+ 1'
    # Its only mention of the rollback image is that saving one purges nothing.
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/NNStorageRetentionManager.java
      lacks: 'NameNodeFile\.IMAGE_ROLLBACK[^]*NameNodeFile\.IMAGE_ROLLBACK'
signature:
  - {by: namenode, text: Purging remote journals older than txid, optional: true}
  - {by: namenode, text: 'createNameNode [-rollingUpgrade, rollback]'}
  - by: namenode
    text: Gap in transactions. Expected to be able to read up until at least txid
    unless: ['STARTUP_MSG: Starting', Starting services required for]
workaround:
  text: >
    Before you prepare the upgrade, raise dfs.namenode.num.extra.edits.retained and
    dfs.namenode.max.extra.edits.segments.retained above what the cluster writes until the finalization.
  config:
    hadoop: {dfs.namenode.num.extra.edits.retained: 100000000, dfs.namenode.max.extra.edits.segments.retained: 100000}
  cost:
    verified: >
      Checkpoints purge no edits, so the disks of the JournalNodes and NameNodes fill until you restore both settings.
    # Three checkpoints have followed the first segment.
    before:
      stop:
        - name: journal
          run: {command: [bash, -c, 'ls "$HALAB_ROOT/root/journalnode/data/hdfs-cluster/current"'], on: jn1}
        - name: local
          run: {command: [bash, -c, 'ls "$HALAB_ROOT/root/hdfs/namenode/current"'], on: $active}
    expect:
      - {output: edits_0000000000000000001-, within: 10s, after: journal}
      - {output: edits_0000000000000000001-, within: 10s, after: local}
proof: {affected: 3.5.0}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2}
  config:
    hadoop:
      dfs.namenode.num.extra.edits.retained: 0
      dfs.namenode.checkpoint.txns: 3
      dfs.namenode.checkpoint.check.period: 1s
      dfs.ha.tail-edits.period: 1s
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    - run: hdfs dfsadmin -rollingUpgrade prepare
    # Two ordinary checkpoints follow the rollback image, and Hadoop keeps the edits after the older one.
    - after: {log: Checkpoint finished successfully, role: $standby, limit: 60s}
      run: [bash, -c, hdfs dfs -mkdir /first && hdfs dfsadmin -rollEdits]
    - after: {log: Checkpoint finished successfully, role: $standby, limit: 60s}
      run: [bash, -c, hdfs dfs -mkdir /second && hdfs dfsadmin -rollEdits]
    - name: query
      after: {log: Checkpoint finished successfully, role: $standby, limit: 60s}
      run: hdfs dfsadmin -rollingUpgrade query
    - {name: stop, stop: $standby}
    - stop: $active
    - name: rollback
      run: {command: hdfs --daemon start namenode -rollingUpgrade rollback, on: $active, exit: [0, 1]}
trigger:
  - {output: Proceed with rolling upgrade, within: 30s, after: query}
symptom:
  - {ends: $active, reason: Gap in transactions, within: 40s, after: rollback}
healthy:
  - {state: {$active: active}, atEnd: true}
