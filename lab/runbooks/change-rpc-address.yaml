title: Change the NameNodes' RPC addresses
when: >-
  You add or change dfs.namenode.servicerpc-address, or change dfs.namenode.rpc-address, and the name directories stay
  where they are. ZooKeeper stores the last active NameNode's address. After a restart alone, every election would fail
  with "Mismatched address stored in ZK".
impact: Reads and writes fail from the stop of the NameNodes until the DataNodes have reported their blocks again.
limits: {writes: outage, promotions: 1}
choices: [NEW_RPCS]
preconditions:
  - use: active-is-active
  - use: namenode-is-ready
  - use: zkfc-runs
  - use: observers-are-listed
  - use: no-missing-blocks
  - use: datanodes-are-listed
  - do: Check that nothing listens at the new address yet. Exit code 7 means that the connection was refused.
    checks: the new address is free
    on: namenodes
    run: {confirm: 'curl -s -m 5 "http://$THIS_NEW_RPC"; test $? = 7'}
backup:
  - {use: back-up-namenode, title: 'Back up the name directory, a journal and the configuration'}
  - use: back-up-journal
  - use: back-up-configuration
repair:
  - {use: stop-zkfcs, title: 'Stop the ZKFCs, and then the NameNodes', first: no-missing-blocks}
  - do: >-
      Make $ACTIVE_ID a standby, which finalizes its segment. A stop would leave it open, and the restarted NameNodes
      would then wait in safe mode for the blocks that were deleted in it.
    run: echo y | hdfs haadmin -ns "$NAMESERVICE" -transitionToStandby --forcemanual "$ACTIVE_ID"
  - {use: stop-namenode, first: is-not-active}
  - title: Set each NameNode's new address on every host, in this key or in dfs.namenode.rpc-address
    do: >-
      Set the new address. To move the clients' port, set dfs.namenode.rpc-address instead, on the clients too, and use the
      new value as THIS_RPC from here on.
    on: namenodes
    set: {dfs.namenode.servicerpc-address.$NAMESERVICE.$THIS_ID: $THIS_NEW_RPC}
  - {use: format-election, title: 'Reset the election, and start the NameNodes'}
  - {use: start-namenode, on: namenodes}
  - {use: start-zkfc, on: active}
  - {use: refresh-datanodes, title: 'Connect the DataNodes, and start the other ZKFCs'}
  - use: one-is-active
  - use: restore-observers
  - {use: start-zkfc, on: other-namenodes, together: true}
check:
  - use: namenode-is-ready
  - use: one-is-active
  - do: Check that the NameNode answers at the new address.
    checks: the new address answers
    on: namenodes
    run: {command: 'hdfs dfsadmin -fs "hdfs://$THIS_NEW_RPC" -safemode get', prints: Safe mode is OFF}
  - use: zkfc-runs
rehearsal:
  about: >-
    Each NameNode gets a new service RPC port, after files were deleted in the open segment. A change of the clients'
    port or of a host name is not rehearsed.
  cause:
    # Safe mode ends although one of a few blocks is missing, so there are two.
    - do: Write two files, roll the edit log, and delete them.
      run:
        - echo runbook-deleted | hdfs dfs -put - "hdfs://$NAMESERVICE/runbook-deleted-1"
        - echo runbook-deleted | hdfs dfs -put - "hdfs://$NAMESERVICE/runbook-deleted-2"
        - hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits
        - hdfs dfs -rm -skipTrash "hdfs://$NAMESERVICE/runbook-deleted-*"
    - do: Wait until their blocks are deleted.
      on: datanodes
      run: {command: 'grep -rq runbook-deleted "$DATA_DIR/current"', fails: true, wait: true}
