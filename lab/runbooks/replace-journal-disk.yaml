title: Replace a JournalNode's disk
when: >-
  One JournalNode has lost its directory or cannot use it, and logs an error such as "Journal Storage Directory not
  formatted". A NameNode is active, and the other JournalNodes are healthy. Do not use -initializeSharedEdits for this:
  it formats every JournalNode.
impact: None. With three JournalNodes, HDFS stops if another one fails before the final check has passed.
limits: {writes: continue, promotions: 0}
choices: [JN_HOST]
preconditions:
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: source-is-another-journalnode
  - use: active-is-active
  - {use: journal-takes-part, on: other-journalnodes}
repair:
  - {use: stop-journalnode, title: Stop the JournalNode}
  - use: roll-without-journalnode
  - title: Replace the disk, if it has failed
    do: If the disk has failed, replace it, and keep the old one. Mount it at the same path, and give it to the JournalNode's user.
    on: journalnode
    manual: replace-journal-disk
  - {use: stage-journal, title: 'Copy the journal of $GOOD_JN_HOST to $BACKUP_DIR/newest-journal, and fetch it'}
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
