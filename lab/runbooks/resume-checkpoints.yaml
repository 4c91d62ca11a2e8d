title: Resume checkpoints that have stopped
when: >-
  The active NameNode's newest image is much older than dfs.namenode.checkpoint.period, so edits pile up and a restart
  would be slow. Look for "Exception in doCheckpoint" in the standby's log. Do not restart any NameNode first.
impact: Writes fail while the images are saved. No failover is possible while a single standby restarts.
limits: {writes: blocked, promotions: 0}
preconditions:
  - use: active-is-active
  - use: namenode-is-ready
  - use: zkfc-runs
  - use: observers-are-listed
  - use: no-missing-blocks
  - {use: room-for-image, on: namenodes}
backup:
  - {use: back-up-namenode, title: 'Back up the name directory, a journal and the configuration'}
  - use: back-up-journal
  - use: back-up-configuration
repair:
  - {use: suspend-failover, title: Save an image on every NameNode}
  - do: >-
      Put failed name directories back into service, and save an image on every NameNode, so that none has to replay
      the whole backlog.
    run:
      - use: active-is-active
      - check: modes=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -safemode get) && ! echo "$modes" | grep -qv 'Safe mode is OFF'
        checks: no NameNode is in safe mode
      - hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -restoreFailedStorage true
      - hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -safemode enter
      - hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -saveNamespace
      - {command: 'hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -safemode leave', always: true}
  - use: resume-failover
  - title: Remove the cause that the standby's log names, and enable checkpoints
    do: >-
      Remove the cause that the standby's log names, such as a full disk or a firewall in front of the active's HTTP
      port. Make sure that this key has its default value.
    set: {dfs.ha.standby.checkpoints: true}
  - {use: restart-standby, title: Restart the standbys}
  - {use: restore-observers, together: true}
check:
  - do: Wait for the standby to upload an image. This takes up to dfs.namenode.checkpoint.period, by default one hour.
    checks: a new image arrives
    on: active
    run:
      - touch "$BACKUP_DIR/restarted"
      - command: find "$NAME_DIR/current" -name 'fsimage_*.md5' -newer "$BACKUP_DIR/restarted"
        prints: fsimage_
        wait: true
afterwards: Alert on LastCheckpointTime and TransactionsSinceLastCheckpoint in the active NameNode's JMX.
rehearsal:
  about: >-
    The NameNodes start with dfs.ha.standby.checkpoints=false and a checkpoint period of 3 s. A failed disk and a failed
    upload are not rehearsed.
  start:
    dfs.ha.standby.checkpoints: false
    dfs.namenode.checkpoint.period: 3
    dfs.namenode.checkpoint.check.period: 1
    dfs.ha.log-roll.period: 2
