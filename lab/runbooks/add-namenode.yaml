title: Add a NameNode
when: >-
  A nameservice with automatic failover gets one more NameNode. The new host has Hadoop 3 and the cluster's
  configuration. Finish the procedure in one go, because a ZKFC cannot fence a NameNode that it does not know.
impact: One graceful failover. No other failover is possible while a single standby restarts.
limits: {writes: continue, promotions: 1}
choices: [NEW_ID, NEW_HOST]
preconditions:
  - use: active-is-active
  - use: standby-is-standby
  - use: namenode-is-ready
  - use: zkfc-runs
  - use: observers-are-listed
  - use: no-missing-blocks
  - use: datanodes-are-listed
  - do: Check that NEW_ID is not taken, and that this host has no NameNode and no namespace.
    checks: $NEW_ID and its host are unused
    on: new
    run:
      - confirm: test -n "$NAMENODE_IDS" && ! echo "$NAMENODE_IDS" | tr , '\n' | grep -Fx "$NEW_ID"
      - confirm: test "${NEW_RPC%:*}" = "$NEW_HOST"
      - stopped: namenode
      - confirm: |-
          echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
            echo "$dir" | grep -q '^/' && LC_ALL=C stat "$dir/current" 2>&1 | grep 'No such file' || exit
          done)
backup:
  - {use: back-up-configuration, title: Back up the configuration}
repair:
  - title: Add the NameNode to the configuration of every host and client
    do: >-
      Add the NameNode, on the clients too. If the others have an HTTPS, service RPC or lifeline address, give it those as
      well.
    set:
      dfs.ha.namenodes.$NAMESERVICE: $NAMENODE_IDS,$NEW_ID
      dfs.namenode.rpc-address.$NAMESERVICE.$NEW_ID: $NEW_RPC
      dfs.namenode.http-address.$NAMESERVICE.$NEW_ID: $NEW_HTTP
  - {use: restart-standby, title: Restart the standbys}
  - {use: restore-observers, together: true}
  - title: Copy the image, and start the new NameNode
    do: >-
      Copy the image from $STANDBY_ID. With Kerberos, only a NameNode that was restarted with the new configuration
      serves it to the new one. The first option overrides dfs.namenode.support.allow.format, which could forbid the
      command. Without -force, it erases nothing, and refuses a directory that is not empty.
    on: new
    run:
      command: |-
        hdfs namenode -D dfs.namenode.support.allow.format=true -D "dfs.ha.namenodes.$NAMESERVICE=$STANDBY_ID,$NEW_ID" \
          -bootstrapStandby -nonInteractive
      done: ls "$NAME_DIR"/current/fsimage_*.md5 "$NAME_DIR/current/VERSION"
  - {use: start-namenode, on: new}
  - {use: refresh-datanodes, title: 'Connect the DataNodes, and start the new ZKFC'}
  - {use: namenode-is-ready, on: new}
  - do: Start the ZKFC. A graceful failover contacts every ZKFC that the configuration names.
    on: new
    run: hdfs --daemon start zkfc
  - {use: fail-over, title: 'Fail over, and restart $ACTIVE_ID'}
  - {use: restart-standby, on: active}
check:
  - {use: namenode-is-ready, on: new}
  - {use: zkfc-runs, on: new}
rehearsal:
  about: The lab has one more host. The new NameNode is then made active, and is killed in the final failover.
  plan:
    dfs.ha.namenodes.$NAMESERVICE: $NAMENODE_IDS,$NEW_ID
    dfs.namenode.rpc-address.$NAMESERVICE.$NEW_ID: $NEW_RPC
    dfs.namenode.http-address.$NAMESERVICE.$NEW_ID: $NEW_HTTP
  proof:
    - do: Make the new NameNode active.
      run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$STANDBY_ID" "$NEW_ID"', wait: true}
