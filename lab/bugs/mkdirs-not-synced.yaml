id: mkdirs-not-synced
product: hadoop
title: While JournalNodes are cut off, a repeated mkdirs succeeds and is lost
harm: data-loss
description: |
  If a directory exists in the active's memory, mkdirs logs no edit and replies without waiting for the journal. The
  edit that created the directory may still be on its way. If the JournalNodes are unreachable, a second call or a
  retry succeeds at once, and the directory is gone after the failover. The logs show nothing of this.
foundBy: halab
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.5.0]
  evidence: >
    In all these releases, FSNamesystem.mkdirs ends with logSync, which waits only for the calling thread's own edit.
  source:
    - artifact: hadoop-hdfs
      file: org/apache/hadoop/hdfs/server/namenode/FSNamesystem.java
      has: 'FSDirMkdirOp\.mkdirs\((?:(?!logSyncAll)[^]){0,500}getEditLog\(\)\.logSync\(\)'
proof: {affected: 3.5.0}
drill:
  profile: production
  config:
    hadoop: {ha.zookeeper.session-timeout.ms: 30000, dfs.ha.zkfc.nn.http.timeout.ms: 1000}
  workload: none
  heal: false
  steps:
    - {run: {command: hdfs haadmin -getServiceState nn1, stdout: active}}
    - {net: {cut: {from: nn1, to: journalnode}}}
    # hdfs dfs -mkdir looks before it creates, so the calls go through WebHDFS.
    - run:
        command: &mkdirs curl -sS --noproxy * -m 10 -X PUT http://m1:50070/webhdfs/v1/x?op=MKDIRS&user.name=root
        background: true
        exit: [0, 28, 52, 56]
    - {name: second, after: {log: for a response for sendEdits, role: nn1}, run: {command: *mkdirs, exit: [0, 28]}}
    - {kill: nn1}
    - name: read
      after: {event: BecameActive, role: nn2, limit: 90s}
      run: {command: hdfs dfs -ls -d /x, exit: [0, 1]}
trigger:
  - {state: {nn2: active}, atEnd: true}
symptom:
  - {output: '{"boolean":true}', within: 30s, after: second}
  - {output: No such file or directory, within: 60s, after: read}
healthy:
  - {output: '{"boolean":true}', never: true, after: second}
