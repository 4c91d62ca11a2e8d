title: Move a JournalNode to another host
when: >-
  A JournalNode's host is to be replaced, or is lost for good. If it is lost, skip it in every step. Move one
  JournalNode at a time. The new host has Hadoop, the cluster's configuration, and the same path for the journal.
impact: >-
  One graceful failover. With three JournalNodes, HDFS stops if another one fails before the final check has passed.
limits: {writes: continue, promotions: 1}
choices: [JN_HOST, NEW_HOST]
mayBeLost: JN_HOST
preconditions:
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: source-is-another-journalnode
  - do: Check that the new list differs from the present one in just that host.
    checks: one host is replaced
    run:
      confirm: |-
        echo "$SHARED_EDITS" | sed -E "s/([/;])$JN_HOST([:;/])/\1$NEW_HOST\2/" | grep -Fx "$NEW_SHARED_EDITS" &&
          test "$SHARED_EDITS" != "$NEW_SHARED_EDITS"
  - do: Check that this host has no JournalNode and no journal.
    checks: the new host is unused
    on: new
    run:
      - stopped: journalnode
      - absent: $JOURNAL_DIR/current
  - use: active-is-active
  - use: standby-is-standby
  - use: namenode-is-ready
  - use: zkfc-runs
  - use: observers-are-listed
  - use: no-missing-blocks
  - {use: journal-takes-part, on: other-journalnodes}
backup:
  - {use: back-up-configuration, title: Back up the configuration}
repair:
  - title: Stop the old JournalNode, and never start it again
    do: >-
      Stop the old JournalNode, and never start it again. While the NameNodes have different lists, it could give them
      two majorities that do not overlap.
    on: journalnode
    run:
      - use: others-are-majority
      - {stop: journalnode, staysDown: true}
  - use: roll-without-journalnode
  - title: Replace its host in the configuration of every host
    do: Replace the old host with the new one. If the key has a suffix in your files, change that one.
    set: {dfs.namenode.shared.edits.dir: $NEW_SHARED_EDITS}
  - {use: stage-journal, title: 'Copy the journal of $GOOD_JN_HOST to $BACKUP_DIR/newest-journal, and fetch it'}
  - {use: copy-journal, on: new}
  - {use: restart-standby, title: Restart the standbys}
  - {use: restore-observers, together: true}
  - {use: fail-over, title: 'Fail over, and restart $ACTIVE_ID'}
  - {use: restart-standby, on: active}
  - {use: journal-takes-part, on: new, title: Restart the other JournalNodes}
  # A JournalNode fetches missed segments only from the peers that it knew at its start.
  - {use: restart-journalnode, on: other-journalnodes}
check:
  - {use: journal-takes-part, on: new}
  - use: namenode-is-ready
rehearsal:
  about: The lab has one more host, to which the last JournalNode moves.
  repairs: journalnode
  plan: {dfs.namenode.shared.edits.dir: $ALL_SHARED_EDITS}
