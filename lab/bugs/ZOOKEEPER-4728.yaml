id: ZOOKEEPER-4728
product: zookeeper
title: If a server starts before its name resolves, it can never lead
harm: outage
description: |
  A server resolves its own name once, at its start, for the port on which it would lead. If the name is missing then,
  as it can be in a new Kubernetes pod, the server still joins later as a follower. When it wins an election it cannot
  open that port, and it wins the next election too. The ensemble has no leader although a majority is running.
releases:
  affected: [3.6.0 to 3.8.3, 3.9.0 to 3.9.1]
  fixed: [3.8.4 to 3.8.7, 3.9.2 and later]
  unaffected: [3.5.5 to 3.5.10]
  evidence: >
    From 3.6.0 on, Leader binds the address that was resolved at the start, and from 3.8.4 and 3.9.2 on it resolves the
    name again. Before 3.6.3 such a server cannot open its election port either. 3.5 renews both addresses as it opens
    that port.
  source:
    - {artifact: zookeeper, file: org/apache/zookeeper/server/quorum/Leader.java, has: 'serverSocket\.bind\(address\)'}
exposedBy:
  - {zooKeepers: 2}
  - {hostNamesIn: ha.zookeeper.quorum}
signature:
  - {by: zookeeper, text: ["Couldn't bind to", Unresolved address], times: 2}
workaround:
  text: Once its name resolves, restart a server that has logged "Unresolved address".
  before:
    write:
      - {stop: zk3}
      - {name: during, run: zkCli.sh create /during}
      - {start: zk3}
  cost:
    verified: The ensemble has one server fewer during the restart. Writes continue if the others are a majority.
    expect:
      - {output: Created /during, within: 10s, after: during}
    unverified: That server's clients must reconnect.
proof: {affected: 3.8.3, fixed: 3.8.4}
drill:
  profile: production
  topology: {journalNodes: 1}
  config:
    # By default a server exits if its name is missing for three seconds.
    zoo: {electionPortBindRetry: 0}
  workload: none
  heal: false
  steps:
    - {stop: zk3}
    - {name: hidden, net: {unresolve: {to: zk3, ownName: true}}}
    - {start: zk3}
    - {after: {log: Unresolved address, role: zk3, limit: 60s}, heal: hidden}
    # With equal logs, the server with the highest id wins.
    - {name: write, after: {state: {zk3: follower}, limit: 60s}, run: zkCli.sh create /equal}
    - {wait: 1s}
    - {name: crash, kill: zk-leader}
    - {wait: 20s}
trigger:
  - {log: '/(^|- )LEADING$/', role: zk3, within: 20s, after: crash, because: zk3 did not win the election}
symptom:
  - {log: "Couldn't bind to", role: zk3, times: 2, within: 20s, after: crash}
  - {event: LeaderEstablished, never: true, after: crash}
healthy:
  - {state: {zk3: leader}, atEnd: true}
