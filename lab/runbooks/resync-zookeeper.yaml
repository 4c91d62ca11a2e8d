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
repair:
  - title: Stop the server, and set its data aside
    do: Stop the server, and rename its snapshots and logs, if the other servers still serve. The myid file stays.
    on: zookeeper
    run:
      - stop: zookeeper
      - check: zkCli.sh -server "$ZK_QUORUM" ls /zookeeper
        checks: the other servers serve
        prints: quota
        proves: dispensable
      - aside: ZK_DATA_DIR
      - aside: ZK_LOG_DIR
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
