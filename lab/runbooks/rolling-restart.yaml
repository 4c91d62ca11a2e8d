title: Restart the JournalNodes, NameNodes and ZKFCs without downtime
when: >-
  A configuration change needs a restart. A restarted JournalNode takes no edits until the next roll, so restarting them
  in quick succession makes the active NameNode abort. This is not an upgrade, and not a change of addresses.
impact: One graceful failover. No other failover is possible while a single standby restarts.
limits: {writes: continue, promotions: 1}
preconditions:
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: active-is-active
  - use: standby-is-standby
  - use: namenode-is-ready
  - use: zkfc-runs
  - use: observers-are-listed
  - use: no-missing-blocks
  - {use: journal-takes-part, on: journalnodes}
backup:
  - {use: back-up-configuration, title: Back up the configuration}
repair:
  - title: Make your change on every host
    do: Make your change.
    set: {$KEY: $VALUE}
  - {use: restart-journalnode, title: Restart the JournalNodes}
  - {use: restart-standby, title: Restart the standbys}
  - {use: restore-observers, together: true}
  - {use: fail-over, title: 'Fail over, and restart $ACTIVE_ID'}
  - {use: restart-standby, on: active}
check:
  - do: Check that the running JournalNode has the new value.
    checks: the daemons have the new value
    on: journalnodes
    if: echo "$KEY" | grep .
    run: {command: 'curl -fsS "${WEB_SCHEME:-http}://$THIS_JN_HTTP/conf?name=$KEY"', prints: <value>$VALUE</value>}
  - do: Check that the running NameNode has the new value.
    checks: the daemons have the new value
    on: namenodes
    if: echo "$KEY" | grep .
    run: {command: 'curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/conf?name=$KEY"', prints: <value>$VALUE</value>}
  - use: standby-is-active
  - use: zkfc-runs
rehearsal:
  about: The change is an increase of dfs.namenode.checkpoint.txns.
  repairs: journalnode
