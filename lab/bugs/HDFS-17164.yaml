id: HDFS-17164
product: hadoop
title: After a rollback, files appended to during the upgrade are corrupt
harm: data-loss
needs: rolling-upgrade
description: |
  During a rolling upgrade, a DataNode keeps deleted blocks for a rollback, but an append changes a replica in place
  and raises its generation stamp. After a rollback, the NameNode expects the old stamp and counts every replica as
  corrupt. This affects the last block of each file that existed at `prepare` and was appended to afterwards.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.5.0]
  evidence: >
    Apache's pull request 5974, which copies the replica to the trash before an append, was closed without being
    merged. In no release does the code that reopens a replica refer to the trash.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/datanode/fsdataset/impl/FsDatasetImpl.java
      has: bumpReplicaGS
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/datanode/fsdataset/impl/FsDatasetImpl.java
      lacks: 'bumpReplicaGS\([^)]*[Tt]rash'
    - {artifact: hadoop-hdfs, file: org/apache/hadoop/hdfs/server/datanode/LocalReplica.java, lacks: '[Tt]rash'}
# At the default log level, no daemon reports the corrupt replica.
signature:
  - {by: datanode, text: Enabled trash for bpid}
  # An append to a file that is newer than the upgrade is harmless.
  - {by: datanode, text: Appending to FinalizedReplica, unless: Cleared trash for bpid, ambiguous: true}
  - {by: datanode, text: block files from trash., unless: Cleared trash for bpid}
workaround:
  text: >
    Copy such files out of the cluster before the rollback, and replace them with the copies afterwards.
    `halab runbook roll-back-upgrade` lists them.
  before:
    stop:
      - run: [bash, -c, 'hdfs dfs -cat /appended > "$HALAB_ROOT/copy"']
    fsck:
      - run: [bash, -c, 'hdfs dfs -put -f - /appended < "$HALAB_ROOT/copy"']
  cost:
    verified: >
      The copies keep the data that was appended during the upgrade. They are new files, so you must restore their
      owner and permissions.
    before:
      prepare:
        - run: [bash, -c, hdfs dfs -chown app /appended && hdfs dfs -chmod 600 /appended]
      fsck:
        - {name: read, run: hdfs dfs -cat /appended}
        - {name: list, run: hdfs dfs -ls /appended}
    expect:
      - {output: beforeduring, within: 15s, after: read}
      - {output: '/-rw-r--r-- +1 (?!app )/', within: 15s, after: list}
proof: {affected: 3.5.0}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2, dataNodes: 1}
  config:
    hadoop:
      dfs.replication: 1
      dfs.heartbeat.interval: 1s
      dfs.ha.tail-edits.period: 1s
      dfs.namenode.safemode.extension: 0
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    - run: {command: hdfs dfs -put - /appended, stdin: before}
    # The NameNode leaves safe mode when the block of this file is reported.
    - run: {command: hdfs dfs -put - /unchanged, stdin: before}
    - {name: prepare, run: hdfs dfsadmin -rollingUpgrade prepare}
    - after: {log: Checkpoint finished successfully, role: $standby, limit: 60s, plus: 2s}
      run: {command: hdfs dfs -appendToFile - /appended, stdin: during}
    - {name: stop, stop: [$standby, dn1]}
    - stop: $active
    - name: rollback
      run: {command: hdfs --daemon start namenode -rollingUpgrade rollback, on: $active}
    - after: {state: {$active: active}, limit: 90s}
      run: {command: hdfs --daemon start datanode -rollback, on: dn1}
    - after: {log: Replication Queue initialization scan, role: $active, limit: 90s}
      run: {command: hdfs dfs -cat /unchanged, stdout: before}
    - {name: fsck, run: {command: hdfs fsck /, exit: [0, 1]}}
trigger:
  - {log: Enabled trash for bpid, role: dn1, within: 60s, after: prepare}
symptom:
  - {output: 'appended: CORRUPT', within: 15s, after: fsck}
healthy:
  - {output: is HEALTHY, within: 15s, after: fsck}
