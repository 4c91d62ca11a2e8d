title: Replace a corrupt edit log segment
when: >-
  A finalized segment on one JournalNode cannot be read, for example because of a checksum error, and another
  JournalNode has a file of the same name. For an edits_inprogress file, follow `halab runbook replace-journal-disk`. If
  no copy is valid and a NameNode is active, follow `halab runbook repair-edits-gap`.
impact: None.
limits: {writes: continue, promotions: 0}
choices: [JN_HOST, SEGMENT]
hostChecks:
  journalnode: |-
    test -f "$JOURNAL_DIR/current/$SEGMENT" &&
      hdfs oev -p stats -i "$JOURNAL_DIR/current/$SEGMENT" -o /dev/null 2>&1 | grep 'Encountered exception'
  good-journalnode: test -f "$JOURNAL_DIR/current/$SEGMENT"
preconditions:
  - use: active-is-active
  - do: Check that this copy is valid. Finalized segments of the same name have the same edits.
    checks: the copy on $GOOD_JN_HOST is valid
    on: good-journalnode
    run: {confirm: 'hdfs oev -p stats -i "$JOURNAL_DIR/current/$SEGMENT" -o /dev/null'}
  - do: Check that this copy cannot be read, that it is a finalized segment, and that the JournalNode runs.
    checks: the affected copy is finalized and unreadable
    on: journalnode
    run:
      - echo "$SEGMENT" | grep -xE 'edits_[0-9]+-[0-9]+'
      - hdfs --daemon status journalnode
repair:
  - title: Replace the segment, while the JournalNode keeps running
    do: >-
      Fetch the valid segment, verify it, and swap it with the corrupt one. The JournalNode keeps running: it never
      writes to a finalized segment, and a stop could cost the active NameNode its majority.
    on: journalnode
    run:
      - mkdir -p "$JOURNAL_DIR/incoming" && scp -p "$GOOD_JN_HOST:$JOURNAL_DIR/current/$SEGMENT" "$JOURNAL_DIR/incoming/"
      - confirm: hdfs oev -p stats -i "$JOURNAL_DIR/incoming/$SEGMENT" -o /dev/null
        checks: the fetched copy is valid
        proves: dispensable
      - aside: SEGMENT
      - command: mv -n "$JOURNAL_DIR/incoming/$SEGMENT" "$JOURNAL_DIR/current/$SEGMENT" && rmdir "$JOURNAL_DIR/incoming"
        done: test ! -e "$JOURNAL_DIR/incoming/$SEGMENT"
  - title: Start a standby that has exited
    do: Start the NameNode, if it has exited.
    on: other-namenodes
    run: hdfs --daemon status namenode || hdfs --daemon start namenode
  - {use: restore-observers, together: true}
check:
  - do: Check that the segment can be read.
    checks: the segment can be read
    on: journalnode
    run: {confirm: 'hdfs oev -p stats -i "$JOURNAL_DIR/current/$SEGMENT" -o /dev/null'}
  - use: journal-takes-part
  - {use: namenode-is-ready, on: other-namenodes}
afterwards: Check the kernel log of the affected host. A disk that has corrupted one file is likely to do it again.
rehearsal:
  about: >-
    While a standby is stopped, bytes are overwritten in one copy of a segment that it has not read. Another JournalNode
    is then restarted, so that it takes no edits until the next roll.
  repairs: journalnode
  cause:
    - stop: $standby
    - {use: journal-takes-part, on: good-journalnode}
    - do: Overwrite a part of the first edit.
      on: journalnode
      run:
        - {command: 'test -f "$JOURNAL_DIR/current/$SEGMENT"', wait: true}
        - printf damaged | dd of="$JOURNAL_DIR/current/$SEGMENT" bs=1 seek=18 conv=notrunc
    - do: Restart another JournalNode.
      on: good-journalnode
      run:
        - hdfs --daemon stop journalnode
        - hdfs --daemon start journalnode
