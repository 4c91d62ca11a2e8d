title: Recover from full JournalNode disks
when: >-
  JournalNodes log "No space left on device". If a majority does, the active NameNode aborts, and so does each one that
  tries to take over. Do not delete edits files: those since the last checkpoint exist nowhere else.
impact: If the NameNodes have aborted, reads and writes fail until one has restarted and has its block reports.
limits: {writes: outage, promotions: 1}
preconditions:
  - use: zkfc-runs
  - do: Look at what fills the volume, and check that the journal is still there.
    checks: the journal is still there
    on: journalnodes
    run:
      - df -k "$JOURNAL_DIR" && du -sk "$JOURNAL_DIR"
      - {command: 'cat "$JOURNAL_DIR/current/VERSION"', prints: JOURNAL_NODE}
backup:
  - {use: back-up-namenode, on: namenodes, title: Back up the name directories and journals to another volume}
  - {use: back-up-journal, on: journalnodes}
repair:
  - title: Enlarge each JournalNode's volume, or delete files on it that are not HDFS's
    do: Enlarge the volume, or delete files on it that do not belong to HDFS, such as old logs.
    on: journalnodes
    manual: free-space
  - title: Start the daemons that have exited
    do: Start the JournalNode, if it has exited. One that still runs needs no restart.
    on: journalnodes
    together: true
    run: hdfs --daemon status journalnode || hdfs --daemon start journalnode
  - do: >-
      Start the NameNode, if it has exited. The one that becomes active recovers the interrupted segment, and can be in
      safe mode until it has. The option allows that promotion, and lasts until the next restart.
    on: namenodes
    if: hdfs getconf -confKey dfs.ha.nn.not-become-active-in-safemode | grep -ix true
    only: safe mode counts as unhealthy
    run: hdfs --daemon status namenode || hdfs --daemon start namenode -D dfs.ha.nn.not-become-active-in-safemode=false
  - do: Otherwise start it without the option, if it has exited.
    on: namenodes
    together: true
    run: hdfs --daemon status namenode || hdfs --daemon start namenode
check:
  - use: one-is-active
  - {use: journal-takes-part, on: journalnodes}
  - use: namenode-is-ready
afterwards: >-
  Edits are purged only after a checkpoint. If the journal itself filled the volume, follow
  `halab runbook resume-checkpoints`, and review dfs.namenode.num.extra.edits.retained.
rehearsal:
  about: >-
    Every write of the JournalNodes fails for lack of space until the NameNodes have aborted. Freeing space ends that
    fault. On Apache's daemons, the JournalNodes restart and refuse the NameNodes' connections instead, so no partial
    write is left behind.
  cause:
    - disk: {full: journalnode}
    - &aborted
      do: Wait until the NameNode has aborted, unless it is an observer.
      on: namenodes
      if: echo ",$OBSERVER_IDS," | grep -vF ",$THIS_ID,"
      run: {command: hdfs --daemon status namenode, fails: true, wait: true}
  causeOnApache:
    - net: {refuse: {from: namenode, to: journalnode}}
    # The refusal applies only to new connections.
    - restart: journalnode
    - *aborted
