id: HADOOP-18365
product: hadoop
title: After most JournalNodes get new addresses, the active aborts
harm: outage
description: |
  When a server returns with a new address, Hadoop's RPC client finds it, but forgets it again as soon as the idle
  connection closes. Each new connection first waits for the old address to time out. Once a majority of the
  JournalNodes has moved, even one at a time, the first write after 10 s of quiet takes too long and the active aborts.
releases:
  affected: [2.10.0 to 2.10.2, 3.1.2 to 3.3.4]
  fixed: [3.3.5 and later]
  evidence: >
    In the affected releases, Client stores a changed address only in the connection. From 3.3.5 on it also updates the
    connection's id, from which later connections are made.
  source:
    - {artifact: hadoop-common, file: org/apache/hadoop/ipc/Client.java, has: Address change detected}
    - {artifact: hadoop-common, file: org/apache/hadoop/ipc/Client.java, lacks: 'remoteId\.setAddress'}
exposedBy:
  - {hostNamesIn: dfs.namenode.shared.edits.dir}
  - {key: ipc.client.connect.timeout, atLeast: dfs.qjournal.write-txns.timeout.ms}
signature:
  - {by: namenode, text: Address change detected}
  - by: namenode
    text: [flush failed for required journal, for a quorum of nodes to respond]
    within: 10m
    unless: 'STARTUP_MSG: Starting'
workaround:
  text: Set ipc.client.connect.timeout to 5000 on the NameNodes.
  config:
    hadoop: {ipc.client.connect.timeout: 5000}
  cost:
    verified: After JournalNodes have moved, the first write after a quiet period still waits 5 s.
    expect:
      - {output: written, never: true, for: 4500ms, after: write}
    unverified: The NameNodes' other RPC connections also time out after 5 s, instead of 20 s.
proof: {affected: 3.3.4, fixed: 3.3.5}
drill:
  profile: production
  topology: pods
  config:
    hadoop: {dfs.ha.log-roll.period: 600s, ha.zookeeper.session-timeout.ms: 30000}
  workload: none
  heal: false
  steps:
    - {kill: jn1}
    - {name: first, net: {readdress: jn1}}
    - {start: jn1}
    - {run: hdfs dfsadmin -rollEdits}
    # jn1 has rejoined. The active closes its idle connection after 10 s.
    - {after: {event: SegmentStarted, role: jn1, plus: 13s, limit: 90s}, kill: jn2}
    - {net: {readdress: jn2}}
    - {start: jn2}
    - name: write
      run: {command: [sh, -c, hdfs dfs -mkdir /after && echo written], background: true, exit: [0, 1]}
trigger:
  - {log: Address change detected, role: $active, within: 90s, after: first, because: the active missed the first move}
symptom:
  - {ends: $active, reason: flush failed for required journal, within: 30s, after: write}
healthy:
  - {state: {$active: active}, atEnd: true}
  - {output: written, within: 20s, after: write}
