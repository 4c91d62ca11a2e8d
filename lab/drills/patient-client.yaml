# yaml-language-server: $schema=schema.json
drill: patient-client
title: A client with Hadoop's retry policy survives a failover
lesson: |
  A client that uses the nameservice and Hadoop's retry policy (dfs.client.failover.max.attempts, with a backoff between
  attempts) does not fail when the active dies. It switches to the other NameNode, receives StandbyException until that
  NameNode is active, and continues. A retried call keeps its call id, so an operation whose reply was lost is not
  applied twice.
workload: {hdfs: {client: configured}}
steps:
  - name: blow
    at: 2s
    kill: active
    for: 6s
expect:
  - {event: BecameActive, role: $standby, within: 4s}
  - failed: {atMost: 0}
  - retried: {atLeast: 1}
  - outage: {atMost: 6s}
  - {state: {cluster: settled}, within: 15s}
