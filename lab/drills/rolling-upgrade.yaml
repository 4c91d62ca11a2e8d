# yaml-language-server: $schema=schema.json
drill: rolling-upgrade
title: A rolling upgrade of the NameNodes under load
lesson: |
  `-rollingUpgrade prepare` writes a marker to the edit log, and the standby saves a rollback image. A rollback is
  possible only after `-rollingUpgrade query` prints "Proceed". The standby is then restarted with the new release and
  takes over, and the other NameNode follows. Until `finalize`, DataNodes keep deleted blocks in their trash, which
  needs disk space. After `finalize`, `hdfs namenode -rollingUpgrade rollback` is no longer possible.
workload: {hdfs: {client: configured}}
steps:
  - name: prepare
    at: 1s
    run: {command: hdfs dfsadmin -rollingUpgrade prepare, stdout: Data is being saved for rollback}
  - after: {event: CheckpointSaved, role: $active}
    run: {command: hdfs dfsadmin -rollingUpgrade query, stdout: Proceed with rolling upgrade}
  - {restart: $standby}
  - name: failover
    after: {state: {cluster: settled}, plus: 2s}
    run: hdfs haadmin -failover $active $standby
  - after: {state: {cluster: settled}, plus: 2s}
    restart: $active
  - after: {state: {cluster: settled}, plus: 2s}
    run: {command: hdfs dfsadmin -rollingUpgrade query, stdout: Proceed with rolling upgrade}
  - name: finalize
    run: {command: hdfs dfsadmin -rollingUpgrade finalize, stdout: Rolling upgrade is finalized}
expect:
  - {event: CheckpointSaved, role: $standby, within: 10s, after: prepare}
  - {event: BecameActive, role: $standby, within: 5s, after: failover}
  - outage: {atMost: 2s}
  - failed: {atMost: 0}
  - {state: {cluster: settled}, within: 10s, after: finalize}
