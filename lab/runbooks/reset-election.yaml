title: Recreate the election znode
when: >-
  A ZKFC exits with "Parent znode does not exist", or every election fails with "Mismatched address stored in ZK", or
  you have set ha.zookeeper.acl for the first time. The NameNodes run, and every host has the intended configuration.
impact: An active NameNode keeps serving. There is no automatic failover until the ZKFCs run again.
limits: {writes: continue, promotions: 1}
variables:
  ACTIVE_ID: The ID of the active NameNode, or of the one that should become active if none is, such as nn1
preconditions:
  - use: is-not-active
  - do: Check that this NameNode is healthy, and is not an observer.
    checks: $ACTIVE_ID is healthy
    on: active
    run:
      - hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID" | grep -xE 'active|standby'
      - hdfs haadmin -ns "$NAMESERVICE" -checkHealth "$ACTIVE_ID"
  - do: >-
      Check that ZooKeeper answers, and that the lock is free, protected by an ACL, or held by one of your NameNode
      hosts. Otherwise stop here: another cluster uses the same znode, and this one needs its own
      ha.zookeeper.parent-znode.
    checks: ZooKeeper answers, and no other cluster holds the lock
    fact: zookeeper-answers
    run: |-
      parent=$(hdfs getconf -confKey ha.zookeeper.parent-znode) && hosts=$(hdfs getconf -namenodes | tr ' ' '|') &&
        zkCli.sh -server "$ZK_QUORUM" get "$parent/$NAMESERVICE/ActiveStandbyElectorLock" 2>&1 | tr -d '\n' |
        grep -aoE "Node does not exist|Insufficient permission|Authentication is not valid|$(printf '\032').?($hosts) "
repair:
  - {use: stop-zkfcs, title: Stop the ZKFCs}
  - {use: format-election, title: Create an empty election znode}
  - title: Start the ZKFC of $ACTIVE_ID first, or that NameNode aborts
    do: >-
      Start this ZKFC first. If another one won the election, it would not fence the active NameNode, which would then
      abort.
    on: active
    run: hdfs --daemon start zkfc
  - do: Start the ZKFC. The failover to $ACTIVE_ID changes nothing, and succeeds once its ZKFC holds the lock.
    on: other-namenodes
    run:
      - check: hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"
        checks: $ACTIVE_ID is active
        prints: active
        wait: true
        shown: true
      - {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$THIS_ID" "$ACTIVE_ID"', wait: true}
      - hdfs --daemon start zkfc
check:
  - use: zkfc-runs
  - use: one-is-active
rehearsal:
  about: The ZKFCs are stopped, and ha.zookeeper.parent-znode is set to a znode that does not exist.
  cause:
    - use: stop-zkfcs
    - do: Name a missing znode.
      set: {ha.zookeeper.parent-znode: /missing-hadoop-ha}
    - {do: Start a ZKFC., on: active, run: hdfs --daemon start zkfc || true}
    - {after: {log: Parent znode does not exist, limit: 3m}, wait: 0}
