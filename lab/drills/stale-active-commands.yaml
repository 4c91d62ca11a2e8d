# yaml-language-server: $schema=schema.json
drill: stale-active-commands
title: A frozen active resumes and sends commands to the DataNodes
lesson: |
  The NameNode and its ZKFC freeze together, and the standby takes over. shell(/bin/true) has not really fenced
  anything. The old active resumes with stale state and answers DataNode heartbeats as the active, with commands to
  delete and replicate blocks. The DataNodes ignore them. Each heartbeat response includes the NameNode's last
  transaction id, and a claim to be active is rejected if that id is lower than that of an earlier claim. A stale
  NameNode therefore cannot delete blocks.
config:
  hadoop: {dfs.client.block.write.replace-datanode-on-failure.best-effort: true}
workload: {hdfs: {}, files: {pieces: 3}}
steps:
  - name: blow
    at: 3s
    pause: [active, active-zkfc]
    for: 12s
  - name: wakes
    after: {event: RoleResumed, limit: 40s}
    wait: 1ms
expect:
  - {event: BecameActive, role: $standby, within: 11s}
  - {event: ActiveAcknowledged, role: datanode, times: 3, within: 12s}
  - {event: ActiveAcknowledged, never: true, for: 10s, after: wakes}
  - {state: {$standby: active}, within: 5s, after: wakes}
