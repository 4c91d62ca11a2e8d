title: Replace a JournalNode's disk
when: >-
  One JournalNode has lost its directory or cannot use it, and logs an error such as "Journal Storage Directory not
  formatted". A NameNode is active, and the other JournalNodes are healthy. Do not use -initializeSharedEdits for this:
  it formats every JournalNode.
impact: None. With three JournalNodes, HDFS stops if another one fails before the final check has passed.
limits: {writes: continue, promotions: 0}
preconditions:
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: source-is-another-journalnode
  - use: active-is-active
  - {use: journal-takes-part, on: other-journalnodes}
backup:
  - use: back-up-namenode
repair:
  - {use: stop-journalnode, on: journalnode}
  - use: roll-without-journalnode
  - do: If the old journal is still there, move it away. If the disk is unreadable, go on to the next step.
    on: journalnode
    if: ls -d "$JOURNAL_DIR/current" 2> /dev/null
    run:
      - stopped: journalnode
      - mkdir -p "$BACKUP_DIR"
      - copy=$(mktemp -d "$BACKUP_DIR/damaged-XXXXXX") && mv "$JOURNAL_DIR/current" "$copy"
  - do: If the disk has failed, replace it. Mount it at the same path, and give it to the JournalNode's user.
    on: journalnode
    manual: replace-journal-disk
  - use: stage-journal
  - use: copy-journal
check:
  - use: journal-takes-part
rehearsal:
  about: The JournalNode is restarted with an empty directory. Deleting the directory imitates the new disk.
  repairs: journalnode
  cause:
    - {do: Stop the JournalNode., on: journalnode, run: hdfs --daemon stop journalnode}
    - {do: Empty its disk., on: journalnode, manual: replace-journal-disk}
    - {do: Start it., on: journalnode, run: hdfs --daemon start journalnode}
