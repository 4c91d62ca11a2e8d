title: Restore a NameNode and JournalNodes that were formatted together
when: >-
  -format was run on one NameNode host, and also erased the JournalNodes. The active NameNode aborts, and the
  JournalNodes reject it with "Incompatible namespaceID". Its name directory is now the only copy of the namespace: do
  not run -bootstrapStandby or -format on its host. Nothing is lost if it has been the active one since its newest
  image. Otherwise the edits that the other NameNode wrote are gone, and this runbook does not apply.
impact: Reads and writes fail until the surviving NameNode has restarted. The JournalNodes restart one at a time.
limits: {writes: outage, promotions: 1}
variables:
  ACTIVE_ID: The ID of the NameNode that was active and was not formatted, such as nn1
  STANDBY_ID: The ID of the NameNode that was formatted, such as nn2
choices: [ACTIVE_ID, STANDBY_ID]
preconditions:
  - use: active-has-namespace
  - use: standby-has-no-blocks
  - do: Check that the JournalNode has lost that namespace. If one still has it, stop here, because it may have more edits.
    checks: no JournalNode has that namespace
    on: journalnodes
    run:
      - hdfs --daemon status journalnode
      - |-
        LC_ALL=C grep namespaceID= "$JOURNAL_DIR/current/VERSION" 2>&1 | grep -E '^namespaceID=|No such file' |
          grep -vFx "namespaceID=$NAMESPACE_ID"
  # mawk prints a number above 2^31 with six digits, also in a subscript.
  - do: >-
      Check that the local segments continue from the newest image without a gap, and end with an open one. Set
      OPEN_SEGMENT to its name.
    checks: its local edits are complete
    on: active
    run:
      - command: |-
          files=$(ls "$NAME_DIR/current" "$EDITS_DIR/current") && echo "$files" | sort -u | awk -F '[_-]' '
            function key(txid) {return sprintf("%.0f", txid)}
            /^fsimage_[0-9]+$/ {txid = key($2 + 1)}
            /^edits_[0-9]+-[0-9]+$/ {after[key($2)] = key($3 + 1)}
            /^edits_inprogress_[0-9]+$/ {open = key($3)}
            END {while (txid in after) txid = after[txid]; print (open != "" && txid == open ? "complete" : "gap")}'
        prints: complete
      - command: files=$(ls "$EDITS_DIR/current") && echo "$files" | grep -xE 'edits_inprogress_[0-9]+' | tail -n 1
        notes: OPEN_SEGMENT
  - do: >-
      Check that this NameNode wrote no later segment of that namespace. If it did, it was active after $ACTIVE_ID, and
      you must begin again with its ID as ACTIVE_ID.
    checks: no other NameNode has later ones
    on: other-namenodes
    if: LC_ALL=C grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION" 2>&1 | grep -v 'No such file'
    run:
      confirm: |-
        files=$(ls "$EDITS_DIR/current") && echo "$files" | grep -E '^edits_(inprogress_)?[0-9]' | tr -c '0-9\n' ' ' |
          awk -v open="$OPEN_SEGMENT" 'BEGIN {sub(/.*_/, "", open)} $1 + 0 > open + 0 {later = 1} END {exit later}'
  - use: other-journals-take-edits
  - use: active-rpc-is-right
  - use: zkfc-runs
  - {use: room-for-image, on: other-namenodes}
backup:
  - title: Stop the NameNodes, and back up the only copy of the namespace
    do: Stop the NameNode, if it runs.
    on: namenodes
    run: {stop: namenode, staysDown: true}
  - do: Copy every name and edits directory, which the next steps write to. Then take the copy to another machine too.
    on: active
    together: true
    run: {copy: NAME_DIRS}
repair:
  - title: Set each journal aside
    do: Restart the JournalNode without its journal, which has any edits that were written after the format.
    on: journalnodes
    run:
      - stop: journalnode
      - aside: JOURNAL_DIR
      - hdfs --daemon start journalnode
      - use: other-journals-take-edits
  - title: Fill the JournalNodes from the local edits, and start $ACTIVE_ID
    do: Copy the local edits to the JournalNodes. Without -force, Hadoop refuses if one of them has a journal.
    on: active
    run:
      - stopped: namenode
      - check: grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"
        checks: $ACTIVE_ID has the old namespace
      - use: journalnodes-answer
      - {command: hdfs namenode -initializeSharedEdits -nonInteractive, repeatsPrevious: true}
  - {use: start-namenode, on: active}
  - use: one-is-active
  - {use: namenode-is-ready, on: active}
  - {use: fetch-image, on: other-namenodes, first: active-is-active, title: Rebuild the other NameNodes}
  - {use: replace-name-dirs, on: other-namenodes, together: true}
  - {use: restore-observers, together: true}
check:
  - use: standby-has-namespace
  - use: namenode-is-ready
  - {use: journal-takes-part, on: journalnodes}
afterwards: Set dfs.namenode.support.allow.format to false, and remove -format from any start script.
rehearsal:
  about: A standby is stopped, and -format -force is run on its host with the old cluster ID while clients write.
  start: {dfs.reformat.disabled: false}
  cause:
    - use: store-block
    - {use: stop-namenode, on: other-namenodes}
    - {do: Format., on: standby, run: 'hdfs namenode -D dfs.namenode.support.allow.format=true -format -force -clusterId "$CLUSTER_ID"'}
    - {after: {state: {$active: down}, limit: 3m}, wait: 0}
