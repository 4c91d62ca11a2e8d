# yaml-language-server: $schema=schema.json
drill: formatzk-missing
title: The HA state in ZooKeeper was never initialized
lesson: |
  `hdfs zkfc -formatZK` creates the parent znode of the lock. Without that znode, a ZKFC refuses to start and exits with
  an error, and no NameNode becomes active. To repair that, follow `halab runbook reset-election`.
begin: bare
steps:
  - {start: zookeeper}
  - {start: journalnode}
  - {run: {command: hdfs namenode -format -nonInteractive, on: nn1}}
  - {start: nn1}
  - name: refused
    start: zkfc1
    fails: /format/i
  - {run: {command: hdfs zkfc -formatZK -nonInteractive, on: nn1}}
  - name: again
    start: zkfc1
expect:
  - {ends: zkfc1, reason: /formatZK/, after: refused, within: 10s}
  - {event: BecameActive, role: nn1, within: 10s, after: again}
