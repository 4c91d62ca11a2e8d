title: Enable automatic failover
when: >-
  A nameservice has JournalNodes and manual failover, so no NameNode becomes active by itself, and all are standby after
  a restart. A ZooKeeper ensemble is running.
impact: Reads and writes fail from the stop of the NameNodes until one has restarted and has its block reports.
limits: {writes: outage, promotions: 1}
variables:
  ACTIVE_ID: The ID of the active NameNode, or of any standby if none is active, such as nn1
choices: [ZK_QUORUM]
preconditions:
  - use: namenode-is-ready
  - use: is-not-active
  - use: observers-are-listed
  - use: no-missing-blocks-unless-all-standby
  - do: Check that a fencing method is configured. A ZKFC does not start without one.
    checks: fencing is configured
    on: namenodes
    fact: fencing-is-configured
    run: |-
      for suffix in ".$NAMESERVICE.$THIS_ID" ".$NAMESERVICE" ''; do
        hdfs getconf -confKey "dfs.ha.fencing.methods$suffix" 2> /dev/null && break
      done | grep .
  - do: >-
      Check that ZooKeeper answers, and has no election znode of this name. If it has one, another cluster with the same
      nameservice ID may use it, and this one needs its own ha.zookeeper.parent-znode.
    checks: the election znode is unused
    on: active
    run: &znode-is-unused |-
      parent=$(hdfs getconf -confKey ha.zookeeper.parent-znode) &&
        zkCli.sh -server "$ZK_QUORUM" ls "$parent/$NAMESERVICE" 2>&1 | grep -a 'Node does not exist'
backup:
  - {use: back-up-namenode, title: 'Back up the name directory, a journal and the configuration'}
  - use: back-up-journal
  - use: back-up-configuration
repair:
  - title: Create the election znode
    do: Create the election znode, which nothing uses yet.
    on: active
    run:
      - check: *znode-is-unused
      - command: |-
          hdfs zkfc -D "dfs.ha.automatic-failover.enabled.$NAMESERVICE=true" -D "ha.zookeeper.quorum.$NAMESERVICE=$ZK_QUORUM" \
            -formatZK -nonInteractive
        done: |-
          parent=$(hdfs getconf -confKey ha.zookeeper.parent-znode) &&
            zkCli.sh -server "$ZK_QUORUM" ls "$parent/$NAMESERVICE" | grep -Fx '[]'
  - title: Stop the NameNodes
    do: >-
      Make $ACTIVE_ID a standby, which finalizes its segment. A stop would leave it open, and the restarted NameNodes
      would then wait in safe mode for the blocks that were deleted in it.
    run: hdfs haadmin -ns "$NAMESERVICE" -transitionToStandby "$ACTIVE_ID"
  - {use: stop-namenode, first: is-not-active}
  - title: Enable automatic failover on every host
    do: Enable automatic failover. If a key has a suffix in your files, change that one.
    set:
      dfs.ha.automatic-failover.enabled: true
      ha.zookeeper.quorum: $ZK_QUORUM
  - {use: start-namenode, on: namenodes, title: 'Start the NameNodes, and then the ZKFCs'}
  - {use: start-zkfc, on: active}
  - use: one-is-active
  - use: restore-observers
  - {use: start-zkfc, on: other-namenodes, together: true}
check:
  - use: zkfc-runs
  - use: one-is-active
  - use: namenode-is-ready
rehearsal:
  about: The lab starts with manual failover and without ZKFCs.
  plan: {dfs.ha.automatic-failover.enabled: true, ha.zookeeper.quorum: $ZK_QUORUM}
  start: {dfs.ha.automatic-failover.enabled: false, ha.zookeeper.quorum: $ZK_QUORUM}
