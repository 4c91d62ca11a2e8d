title: Rebuild one ZooKeeper server's data
when: >-
  One ZooKeeper server cannot start because a snapshot, a transaction log or an epoch file is damaged. The other servers
  are a majority and have a leader. Never do this to two servers at once.
impact: None. With three servers, there is no automatic failover if another one fails before the final check has passed.
limits: {writes: continue, promotions: 0}
choices: [ZK_HOST]
hostChecks:
  zookeeper: test -s "$ZK_DATA_DIR/myid" && zkServer.sh status 2>&1 | grep 'not running'
preconditions:
  - do: Check that this server belongs to an ensemble, and does not serve. A server alone has the only copy of its data.
    checks: the affected server does not serve, and is not the only one
    on: zookeeper
    run: echo "$ZK_QUORUM" | grep ,
  - do: Check that the server is a part of a working ensemble.
    checks: the other servers have a leader
    on: other-zookeepers
    fact: zookeeper-serves
    run: {command: "zkServer.sh status | grep -E 'Mode: (leader|follower|observer)'", wait: true}
backup:
  - title: Stop the server, and back up its data
    do: Stop the server, and copy its data.
    on: zookeeper
    run:
      - stop: zookeeper
      - mkdir -p "$BACKUP_DIR"
      - command: copy=$(mktemp -d "$BACKUP_DIR/zookeeper-XXXXXX") && cp -RHp "$ZK_DATA_DIR/." "$copy"
        summary: copy $ZK_DATA_DIR to $BACKUP_DIR
repair:
  - title: Move version-2 out of dataDir and dataLogDir, but keep myid
    do: Move the snapshots and logs away, if the other servers still serve. The myid file stays.
    on: zookeeper
    run:
      - stopped: zookeeper
      - check: zkCli.sh -server "$ZK_QUORUM" ls /zookeeper
        checks: the other servers serve
        prints: quota
      - command: |-
          test ! -e "$ZK_DATA_DIR/version-2" ||
            { copy=$(mktemp -d "$BACKUP_DIR/snapshots-XXXXXX") && mv "$ZK_DATA_DIR/version-2" "$copy"; }
        summary: move $ZK_DATA_DIR/version-2 to $BACKUP_DIR
      - command: |-
          test ! -e "$ZK_LOG_DIR/version-2" ||
            { copy=$(mktemp -d "$BACKUP_DIR/logs-XXXXXX") && mv "$ZK_LOG_DIR/version-2" "$copy"; }
        summary: move $ZK_LOG_DIR/version-2 to $BACKUP_DIR
  - title: Start the server, which copies the data from the leader
    do: >-
      Start the server, which copies the data from the leader. With zookeeper.datadir.autocreate=false, it would not
      create its directories.
    on: zookeeper
    run:
      - mkdir -p "$ZK_DATA_DIR/version-2" "$ZK_LOG_DIR/version-2"
      - zkServer.sh start
check:
  - do: Wait until the server follows the leader.
    checks: the server follows the leader
    on: zookeeper
    run: {command: "zkServer.sh status | grep -E 'Mode: (follower|observer)'", wait: true}
rehearsal:
  about: A server is stopped, and its currentEpoch file is overwritten. It then refuses to start.
  repairs: zookeeper
  cause:
    - do: Damage the epoch file.
      on: zookeeper
      run:
        - zkServer.sh stop
        - echo damaged > "$ZK_DATA_DIR/version-2/currentEpoch"
        - zkServer.sh start || true
