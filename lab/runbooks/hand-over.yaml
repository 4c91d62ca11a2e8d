title: Hand the active role to a standby
when: The active NameNode or its host is about to be stopped, and automatic failover is enabled.
impact: Clients retry while the standby reads the last edits.
limits: {writes: continue, promotions: 1}
preconditions:
  - use: active-is-active
  - use: standby-is-standby
  - {use: namenode-is-ready, on: standby}
  - use: zkfc-runs
repair:
  - {use: fail-over, title: Fail over}
check:
  - use: standby-is-active
  - do: Check that $ACTIVE_ID is now a standby. It can then be stopped.
    checks: $ACTIVE_ID is a standby
    run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', prints: standby}
rehearsal:
  about: The cluster is healthy, and clients write during the failover.
