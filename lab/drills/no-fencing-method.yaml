# yaml-language-server: $schema=schema.json
drill: no-fencing-method
title: No fencing method is configured
lesson: |
  A ZKFC refuses to start without a fencing method, because it could never take over from a NameNode that does not step
  down. The mistake therefore shows at startup, and not during the first failover.
config: {unset: dfs.ha.fencing.methods}
begin: bare
steps:
  - {start: zookeeper}
  - {start: journalnode}
  - {run: {command: hdfs namenode -format -nonInteractive, on: nn1}}
  - {start: nn1}
  - {run: {command: hdfs zkfc -formatZK -nonInteractive, on: nn1, exit: [0, 1, 3]}}
  - name: refused
    start: zkfc1
    fails: /[Ff]enc/
expect:
  - {ends: zkfc1, after: refused, within: 10s}
  - {state: {nn1: standby}, within: 5s, after: refused}
  - {event: BecameActive, never: true}
