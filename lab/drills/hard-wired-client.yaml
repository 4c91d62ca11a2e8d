# yaml-language-server: $schema=schema.json
drill: hard-wired-client
title: A client is configured with only one NameNode
lesson: |
  A URI such as hdfs://m1:9000/ works only while nn1 is active. The failover is fast and complete, but this client fails
  for as long as the other NameNode is active. First its connections are refused, and then it receives `Operation
  category WRITE is not supported in state standby`. Configure clients with the nameservice instead.
workload: {hdfs: {client: $active, every: 100ms}}
steps:
  - name: blow
    at: 2s
    kill: active
    for: 4s
expect:
  - {event: BecameActive, role: $standby, within: 4s}
  - {error: /refused/i, within: 3s}
  - {error: /standby/i, within: 14s}
  - failed: {atLeast: 1}
  - {state: {$active: standby}, within: 14s}
