# yaml-language-server: $schema=schema.json
drill: kill-active-while-writing
title: The active NameNode is killed while files are being written
lesson: |
  File data flows from the client to the DataNodes without passing through a NameNode, so a failover does not affect a
  block that is being written. Only calls that need a NameNode wait: creating a file, adding a block and closing a file.
  The client retries on the other NameNode, whose retry cache answers any call that was already applied. Every file is
  complete.
workload: {hdfs: {}, files: {lanes: 4, pieces: 20}}
steps:
  - name: blow
    at: 2s
    kill: active
    for: 6s
expect:
  - {event: BecameActive, role: $standby, within: 3s}
  - {outage: {atMost: 4s}, of: files}
  - failed: {atMost: 0}
  - {state: {$standby: active, $active: standby, cluster: settled}, within: 15s}
