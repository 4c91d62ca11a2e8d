id: truncate-not-replayed
product: hadoop
foundBy: halab
title: After a truncation during a rolling upgrade, NameNodes cannot start
harm: outage
needs: rolling-upgrade
description: |
  During a rolling upgrade, a truncation inside a block copies the block to a new ID. A NameNode that starts after the
  finalization, from an image that precedes the truncation, replays it in place and keeps the old ID. It then rejects
  the edit that closes the file, and exits. Every NameNode is at risk until it has a newer image.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.5.0]
  evidence: >
    In every release, the replay decides from the NameNode's present state whether to copy the block, and an image
    restores the state of the upgrade only while a rollback image exists.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSDirTruncateOp.java
      has: 'shouldCopyOnTruncate = shouldCopyOnTruncate\(fsn, file, oldBlock\);'
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSImageFormatProtobuf.java
      has: 'hasRollingUpgradeStartTime\(\)\s+&& fsn\.getFSImage\(\)\.hasRollbackFSImage\(\)'
signature:
  - {by: namenode, text: Triggering a rollback fsimage for rolling upgrade, optional: true}
  - {by: namenode, text: Planning to load image}
  # The blocks of erasure-coded files, which can mismatch for another reason, have negative IDs.
  - by: namenode
    text: 'Mismatched block IDs or generation stamps, attempting to replace block blk_1'
    unless: Starting services required for
workaround:
  text: >
    After the finalization, save a new image on every NameNode before any of them restarts. Do so while each is a
    standby, with dfsadmin -fs, as `halab runbook rolling-upgrade` does.
  before:
    restart:
      - name: save
        run:
          shell: true
          env: {ID: $standby}
          command: |
            set -e
            fs=hdfs://$(hdfs getconf -confKey "dfs.namenode.rpc-address.hdfs-cluster.$ID")
            hdfs dfsadmin -fs "$fs" -safemode enter
            hdfs dfsadmin -fs "$fs" -saveNamespace
            hdfs dfs -mkdir /during && echo written
            hdfs dfsadmin -fs "$fs" -safemode leave
  cost:
    verified: >
      saveNamespace needs safe mode. Writes continue while only a standby is in it. Without -fs, the active enters it
      too, and writes fail.
    before:
      restart:
        - run: hdfs dfsadmin -safemode enter
        - {name: write, run: {command: hdfs dfs -mkdir /refused, exit: [0, 1]}}
        - run: hdfs dfsadmin -safemode leave
    expect:
      - {output: written, within: 30s, after: save}
      - {output: Name node is in safe mode, within: 10s, after: write}
    unverified: The active must fail over first, and clients wait meanwhile.
proof: {affected: 3.5.0}
drill:
  profile: production
  topology: {zookeepers: 1, journalNodes: 1, nameNodes: 2, dataNodes: 1}
  config:
    hadoop:
      dfs.replication: 1
      dfs.heartbeat.interval: 1s
      dfs.ha.tail-edits.period: 1s
      ha.zookeeper.session-timeout.ms: 30000
  workload: none
  heal: false
  steps:
    - run: {command: hdfs dfs -put - /file, stdin: ten bytes.}
    - run: hdfs dfsadmin -rollingUpgrade prepare
    - after: {log: Checkpoint finished successfully, role: $standby, limit: 60s}
      run: hdfs dfs -truncate 5 /file
    - name: finalize
      after: {log: '/commitBlockSynchronization.* successful/', role: $active, limit: 60s}
      run: hdfs dfsadmin -rollingUpgrade finalize
    # The standby renames its rollback image when it reads the finalization, and logs nothing.
    - run:
        on: $standby
        command:
          - bash
          - -c
          - |
            while files=$(ls "$HALAB_ROOT/root/hdfs/namenode/current") && ((SECONDS < 60)); do
              [[ $files == *fsimage_rollback* ]] || exit 0
              sleep 0.2
            done
            exit 1
    - {name: restart, restart: $standby}
trigger:
  - {output: Rolling upgrade is finalized, within: 30s, after: finalize}
symptom:
  - {ends: $standby, reason: Mismatched block IDs or generation stamps, within: 40s, after: restart}
healthy:
  - {state: {$standby: standby}, atEnd: true}
