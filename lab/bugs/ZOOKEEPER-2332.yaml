id: ZOOKEEPER-2332
product: zookeeper
title: If a crash leaves an empty transaction log, the server cannot start
harm: redundancy
description: |
  A server creates a transaction log before it writes the file's header. A crash or a full disk between the two leaves
  an empty file, and every later start fails on it. The ensemble then tolerates one failure fewer, and a second server
  in this state stops automatic failover. The drill creates the empty file itself.
releases:
  affected: [3.5.5 to 3.8.6, 3.9.0 to 3.9.2]
  fixed: [3.9.3 and later]
  evidence: From 3.9.3 on, FileTxnLog deletes an empty last log. No 3.8 release up to 3.8.6 has that code.
  source:
    - {artifact: zookeeper, file: org/apache/zookeeper/server/persistence/FileTxnLog.java, lacks: Delete empty tail log file}
signature:
  - {by: zookeeper, text: [Unable to load database on disk, java.io.EOFException, FileTxnIterator.inStreamCreated]}
proof: {affected: 3.9.2, fixed: 3.9.3}
drill:
  profile: production
  workload: none
  heal: false
  steps:
    - {kill: zk3}
    - name: crashed
      run: [bash, -c, 'cd "$(printenv HALAB_DIR)"/m3/root/zookeeper/data/version-2 && : > log.1000000ff']
    - {name: back, run: {command: zkServer.sh start, on: m3, exit: [0, 1]}}
trigger:
  - {log: Reading configuration from, role: zk3, within: 60s, after: back}
symptom:
  - {log: '/Unable to load database on disk\njava.io.EOFException/', role: zk3, within: 15s, after: back}
  - {state: {zk3: down}, atEnd: true}
healthy:
  - {state: {zk3: follower}, atEnd: true}
