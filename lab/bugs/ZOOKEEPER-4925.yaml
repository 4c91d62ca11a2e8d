id: ZOOKEEPER-4925
product: zookeeper
title: After restarts and a new leader, a server lacks committed znodes
harm: data-loss
description: |
  The transactions that a follower receives while it synchronizes are missing from its in-memory log of commits. If it
  later becomes the leader, it brings other servers up to date from that log, and they skip those transactions for
  good. Restarting two servers and losing the leader is enough. A ZKFC that connects to such a server can see a wrong
  lock or breadcrumb.
releases:
  affected: [3.9.3]
  fixed: [3.9.4 and later]
  unaffected: [3.5.5 to 3.8.6, 3.9.0 to 3.9.2]
  evidence: >
    Only in 3.9.3 does Learner apply the logged transactions through the method that bypasses the in-memory log.
  source:
    - {artifact: zookeeper, file: org/apache/zookeeper/server/quorum/Learner.java, has: 'fzk\.processTxn\(pif\.hdr, pif\.rec\)'}
exposedBy:
  - {zooKeepers: 3}
signature:
  - {by: zookeeper, text: Getting a diff from the leader, optional: true}
  - {by: zookeeper, text: First digest mismatch on txn, within: 10m}
proof: {affected: 3.9.3, fixed: 3.9.4}
drill:
  profile: production
  topology: {zookeepers: 5}
  workload: none
  heal: false
  steps:
    - {stop: zk1}
    # After this restart zk5 is a follower. It has the highest id, so it wins the next election.
    - {restart: zk5}
    - {after: {state: {zk5: follower}, limit: 90s}, run: 'zkCli.sh -server m2:2181 create /before'}
    - {stop: zk5}
    - {run: 'zkCli.sh -server m2:2181 create /missed'}
    - {start: zk5}
    - {after: {state: {zk5: follower}, limit: 90s}, run: 'zkCli.sh -server m5:2181 create /later'}
    - {kill: zk-leader}
    - {after: {state: {zk5: leader}, limit: 90s}, start: zk1}
    - {name: leader, after: {state: {zk1: follower}, limit: 90s}, run: 'zkCli.sh -server m5:2181 ls /'}
    - {name: follower, run: 'zkCli.sh -server m1:2181 ls /'}
trigger:
  - {output: 'later, missed', within: 60s, after: leader}
symptom:
  - {output: 'later, zookeeper', within: 60s, after: follower}
healthy:
  - {output: 'later, missed', within: 60s, after: follower}
