title: Roll back a rolling upgrade, and discard what was written since
when: >-
  A rolling upgrade was prepared and is not finalized, and the new release has failed or has damaged data. It does not
  matter which daemons were upgraded, or which are running. The cluster returns to the old release and to its state at
  `-rollingUpgrade prepare`.
impact: >-
  Every write since `prepare` is discarded, although it was acknowledged: new files disappear, and deleted ones return.
  The backup has their metadata but not their blocks, so first copy the files that you need to another cluster. HDFS is
  unavailable from the stop of the NameNodes until the DataNodes have reported their blocks again.
limits: {writes: outage, promotions: 1}
variables:
  ACTIVE_ID: The ID of the active NameNode, or of any one that is not an observer if none is active, such as nn1
preconditions:
  - use: only-one-nameservice
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: is-not-active
  - use: observers-are-listed
  - do: >-
      Check that this NameNode has a rollback image. If one has none, stop here: the upgrade was finalized or never
      prepared. An image that another NameNode still has may then be stale, and its deleted blocks are gone.
    on: namenodes
    run: ls "$NAME_DIR"/current/fsimage_rollback_*.md5
  - do: Print the last transaction of the rollback image, and set ROLLBACK_TXID to it.
    on: active
    run:
      command: ls "$NAME_DIR/current" | grep -xE 'fsimage_rollback_[0-9]+' | tail -n 1 | sed -E 's|^[a-z_]+0*||'
      prints: $ROLLBACK_TXID
  - do: >-
      Check that a segment begins right after that transaction. Otherwise the rollback would fail, because Hadoop needs
      that segment and discards only whole ones. It also needs every JournalNode, not only a majority.
    on: journalnodes
    run: ls "$JOURNAL_DIR/current" | grep -E "^edits_(inprogress_)?0*$(expr "$ROLLBACK_TXID" + 1)([-.]|$)"
  - do: >-
      List the files that were appended to since `prepare`. Hadoop does not roll an append back: if such a file is older
      than `prepare`, its last block will be corrupt. The final check then fails, and many such blocks keep the NameNodes
      in safe mode. Copy these files out of the cluster before you go on.
    on: journalnodes
    if: |-
      ls "$JOURNAL_DIR/current" | grep -xE 'edits_(inprogress_)?[0-9-]+' |
        awk -v last="$ROLLBACK_TXID" '{first = $0; sub(/.*_/, "", first)} first + 0 > last + 0' |
        while read -r file; do
          hdfs oev -v -i "$JOURNAL_DIR/current/$file" -o /dev/null || echo "OP_APPEND <PATH> unknown: $file is unreadable"
        done | grep -A 3 OP_APPEND | grep -F '<PATH>'
    run: {confirm: 'test "$APPENDED_ARE_SAVED" = yes'}
  - {use: name-dirs-are-listed, on: namenodes}
  - do: Confirm that everything written since the upgrade was prepared may be discarded.
    run: {confirm: 'test "$DISCARD_WRITES" = yes'}
backup:
  - use: stop-zkfcs-if-automatic
  - do: Block writes, if this NameNode runs.
    on: namenodes
    if: pgrep -f '[-]Dproc_namenode'
    run: {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode enter', prints: Safe mode is ON}
  - do: >-
      List the appended files again, now that no client can append. Copy any new ones out of the cluster.
    on: journalnodes
    if: |-
      ls "$JOURNAL_DIR/current" | grep -xE 'edits_(inprogress_)?[0-9-]+' |
        awk -v last="$ROLLBACK_TXID" '{first = $0; sub(/.*_/, "", first)} first + 0 > last + 0' |
        while read -r file; do
          hdfs oev -v -i "$JOURNAL_DIR/current/$file" -o /dev/null || echo "OP_APPEND <PATH> unknown: $file is unreadable"
        done | grep -A 3 OP_APPEND | grep -F '<PATH>'
    run: {confirm: 'test "$APPENDED_ARE_SAVED" = yes'}
  - use: stop-namenode
  - do: Stop the DataNode, if it runs.
    on: datanodes
    run: {stop: datanode}
  - do: Copy every name and edits directory. The rollback removes the newer images.
    on: namenodes
    run: {copy: NAME_DIRS}
  - do: Stop the JournalNode, and copy the journal. It has the edits that will be discarded.
    on: journalnodes
    run:
      - stop: journalnode
      - copy: JOURNAL_DIR
repair:
  - do: Make `hdfs` run $OLD_VERSION again, with the configuration that it had.
    on: all
    manual: install-old
  - do: Start the JournalNode, and check that it runs the old release.
    on: journalnodes
    run:
      - hdfs --daemon start journalnode
      - command: |-
          curl -fsS "${WEB_SCHEME:-http}://$THIS_JN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" | grep -oF "hadoop-hdfs-$OLD_VERSION.jar"
        wait: true
  - do: >-
      Start the NameNode from the rollback image. It discards the later edits, also on the JournalNodes. Use this option
      only for this one start.
    on: active
    irreversible: true
    run:
      - stopped: namenode
      - hdfs --daemon start namenode -rollingUpgrade rollback
      - {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', prints: standby, wait: true}
  - {use: bootstrap, on: other-namenodes}
  - do: Start the NameNode, and wait until it answers.
    on: other-namenodes
    run:
      - hdfs --daemon start namenode
      - {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID"', prints: standby, wait: true}
  - do: >-
      Start the DataNode with this option, which restores the blocks that were deleted since `prepare`. One whose host is
      down needs the option at its next start.
    on: datanodes
    run: hdfs --daemon start datanode -rollback
  - use: namenode-is-ready
  - {use: start-zkfc-if-automatic, on: active}
  - use: activate-if-manual
  - use: one-is-active
  - use: restore-observers
  - {use: start-zkfc-if-automatic, on: other-namenodes}
  - do: >-
      Request a block report, so that the NameNode deletes the blocks of discarded files. New blocks get the same IDs, and
      a DataNode refuses one until it has deleted the old one.
    on: datanodes
    run:
      command: |-
        address=$(hdfs getconf -confKey dfs.datanode.ipc.address) &&
          hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -triggerBlockReport "$(hostname):${address##*:}"
      wait: true
check:
  - use: no-upgrade-in-progress
  - use: namenode-runs-old-release
  - do: Check that the DataNode runs $OLD_VERSION.
    on: datanodes
    run: |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" | grep -oF "hadoop-hdfs-$OLD_VERSION.jar"
  - use: no-missing-blocks
  - {use: journal-takes-part, on: journalnodes}
  - use: zkfc-runs-if-automatic
afterwards: >-
  Restart the clients that had files open, and the applications that remember what they wrote. Files that were open at
  `prepare` are open again until their leases are recovered, and their last block can keep later bytes.
rehearsal:
  about: >-
    It runs Apache's daemons through rolling-upgrade, but does not finalize. Files are created, overwritten, truncated
    and deleted after `prepare`. The namespace and the stored files must then be exactly as they were before it.
  upgrade: back
  repairs: journalnode
  cause:
    - use: fail-back-either-way
  proof:
    - use: restart-without-option
