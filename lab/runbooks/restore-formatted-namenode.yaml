title: Restore a NameNode that was formatted by accident
when: >-
  One NameNode was formatted, and the JournalNodes reject it with "Incompatible namespaceID". The JournalNodes and
  another NameNode still have the old namespace. The old one is the one whose block pool holds the DataNodes' blocks.
  If the JournalNodes were formatted too, which -format normally does, follow `halab runbook restore-formatted-journal`
  instead.
impact: None, unless the journal has a gap. Then writes fail while a new image is saved.
limits: {writes: blocked, promotions: 0}
variables:
  ACTIVE_ID: The ID of the NameNode that was not formatted and is active, such as nn1
  STANDBY_ID: The ID of the NameNode that was formatted, such as nn2
choices: [STANDBY_ID]
preconditions:
  - use: active-has-namespace
  - use: standby-has-no-blocks
  - do: Check that the JournalNode has the old namespace. If none has it, stop here.
    checks: the JournalNodes have the old namespace
    on: journalnodes
    run: grep -Fx "namespaceID=$NAMESPACE_ID" "$JOURNAL_DIR/current/VERSION"
  - use: active-is-active
  - use: active-rpc-is-right
  - {use: namenode-is-ready, on: active}
  - use: zkfc-runs-if-automatic
  - {use: room-for-image, on: namenodes}
backup:
  - {use: stop-standby, title: Stop $STANDBY_ID}
repair:
  - {use: fetch-image, first: active-is-active, title: Fetch the image of $ACTIVE_ID}
  - use: note-needs-image
  - use: suspend-failover
    title: Only after exit code 6, save a new image, and fetch that
    if: &needs-image echo "$NEEDS_IMAGE" | grep -x yes
  - {use: save-image, if: *needs-image, only: needed}
  - {use: resume-failover, if: *needs-image}
  - {use: fetch-image, if: *needs-image, only: needed}
  - use: replace-name-dirs
    title: Swap the directories, and start $STANDBY_ID
    first: [active-has-every-edit, incoming-has-namespace]
  - {use: restore-observers, on: standby}
check:
  - use: standby-has-namespace
  - {use: namenode-is-ready, on: standby}
  - {use: zkfc-runs-if-automatic, on: standby}
afterwards: Set dfs.namenode.support.allow.format to false, and remove -format from any start script.
rehearsal:
  about: >-
    A standby is stopped and formatted with a configuration that names another journal, as a start script with the
    wrong files would do.
  start: {dfs.reformat.disabled: false}
  cause:
    - use: store-block
    - stop: $standby
    - do: Use another journal.
      set: {dfs.namenode.shared.edits.dir: $SHARED_EDITS-other}
    - {do: Format., on: standby, run: hdfs namenode -D dfs.namenode.support.allow.format=true -format -force}
    - do: Use the cluster's journal again.
      set: {dfs.namenode.shared.edits.dir: $SHARED_EDITS}
