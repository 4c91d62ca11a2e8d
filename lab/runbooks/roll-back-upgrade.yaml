title: Roll back a rolling upgrade, and discard what was written since
when: >-
  A rolling upgrade was prepared and is not finalized, and the new release has failed or has damaged data. It does not
  matter which daemons were upgraded, or which are running. The cluster returns to the old release and to its state at
  `-rollingUpgrade prepare`. If the data is intact and a NameNode is active, try
  `halab runbook rolling-upgrade --downgrade` first: it keeps every write and needs no downtime.
impact: >-
  Every write since `prepare` is discarded, although it was acknowledged: new files disappear, and deleted ones return.
  The backup has their metadata but not their blocks, so first copy the files that you need to another cluster. Writes
  fail from step 1 on, and reads from step 2, until the last ZKFC's session has expired and the DataNodes have reported
  their blocks again.
limits: {writes: outage, promotions: 1}
variables:
  ACTIVE_ID: The ID of the active NameNode, or of any one that is not an observer if none is active, such as nn1
choices: [OLD_VERSION]
preconditions:
  - use: only-one-nameservice
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: is-not-active
  - use: observers-are-listed
  - use: datanodes-are-listed
  - do: >-
      List the dead DataNodes that DATANODE_HOSTS omits. One that later starts without -rollback deletes the blocks that
      the rollback needs from it. Without an active NameNode, the list of DataNodes cannot be checked.
    checks: every DataNode will be rolled back
    if: |-
      if hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep ' active *$' > /dev/null; then
        listed=$(echo "$DATANODE_HOSTS" | tr , '\n' | while read -r host; do
          printf '(%s)\n(%s.\n' "$host" "$host" && getent ahosts "$host" | sed -E 's/^([^ ]*).*/ \1:/'
        done) && hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -report -dead | grep '^Name: ' | grep -vF "$listed" | sort | grep .
      else
        echo "Any DataNode other than $DATANODE_HOSTS, because no NameNode is active to list them"
      fi
    run: {consent: UNSEEN_WILL_ROLL_BACK}
  - use: has-rollback-image
  - use: rollback-txid
  - use: has-rollback-edits
  - do: >-
      List the files that were appended to since `prepare`. Hadoop does not roll an append back: if such a file is older
      than `prepare`, its last block will be corrupt. Copy these files out of the cluster before you go on.
    checks: you have copies of the files that were appended to
    on: journalnodes
    if: &appended-files |-
      { ls "$JOURNAL_DIR/current" || echo unreadable; } | awk -F '[_-]' -v last="$ROLLBACK_TXID" '
        BEGIN {next_txid = last + 1}
        /^edits_(inprogress_)?[0-9-]+$/ && (first = $2 == "inprogress" ? $3 : $2) + 0 > last + 0 {
          if (first + 0 > next_txid) print "purged"
          next_txid = $3 + 1; found = 1; print
        }
        END {if (!found) print "purged"}' |
        while read -r file; do
          test "$file" != purged && hdfs oev -v -i "$JOURNAL_DIR/current/$file" -o /dev/null ||
            echo 'OP_APPEND <PATH>unknown files, in edits that are purged or unreadable</PATH>'
        done | grep -A 3 OP_APPEND | sed -n 's|.*<PATH>\(.*\)</PATH>.*|\1|p' | sort -u | grep .
    run: {consent: APPENDED_ARE_SAVED}
  - use: name-dirs-are-listed
  - do: Confirm that everything written since the upgrade was prepared may be discarded.
    checks: you accept the loss
    run: {consent: DISCARD_WRITES}
backup:
  - {use: stop-zkfcs-if-automatic, title: 'Block writes, and list the appended files again'}
  - do: Block writes, if this NameNode runs.
    on: namenodes
    if: pgrep -f '[-]Dproc_namenode' || test $? != 1
    only: it runs
    run: {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode enter', prints: Safe mode is ON}
  - do: List the appended files again, now that no client can append. HDFS can still be read, so copy any new ones.
    on: journalnodes
    if: *appended-files
    run: {consent: APPENDED_ARE_SAVED}
  - title: Stop HDFS, and back up the name directories of $ACTIVE_ID and every journal
    do: Stop the NameNode, if it runs.
    on: namenodes
    run: {stop: namenode, staysDown: true}
  - do: Copy every name and edits directory. The rollback removes the newer images.
    on: active
    together: true
    run: {copy: NAME_DIRS}
  - do: Stop the DataNode, if it runs.
    on: datanodes
    run: {stop: datanode, staysDown: true}
  - do: Stop the JournalNode, and copy the journal. It has the edits that will be discarded.
    on: journalnodes
    together: true
    run:
      - stop: journalnode
      - copy: JOURNAL_DIR
repair:
  - {use: install-old, title: 'Make every host run $OLD_VERSION, and start the JournalNodes with the segment after the rollback image'}
  - do: Put the segment after the rollback image back, if it was purged, and start the JournalNode on the old release.
    on: journalnodes
    together: true
    run:
      - use: has-rollback-edits
      - command: |-
          first=$(printf %019d "$((10#$ROLLBACK_TXID + 1))") &&
            { find "$JOURNAL_DIR/current" -name "edits_*$first*" | grep -E "_$first(-[0-9]+)?\$" ||
              ln "$JOURNAL_DIR/kept-for-rollback/edits_$first"-* "$JOURNAL_DIR/current/"; }
        scope: if it was purged
        summary: put back the segment that begins at $first, right after the rollback image
      - hdfs --daemon start journalnode
      - use: journalnode-runs-old-release
  - &lost-datanodes
    do: List the DataNodes that were skipped. Each needs -rollback at its next start.
    on: active
    if: echo "$LOST_HOSTS" | tr , '\n' | grep .
    run: {consent: UNSEEN_WILL_ROLL_BACK}
  - title: Start $ACTIVE_ID from the rollback image
    do: >-
      Start the NameNode from the rollback image. It discards the later edits, also on the JournalNodes, which must all
      run. Use this option only for this one start.
    on: active
    irreversible: true
    run:
      - stopped: namenode
      - use: has-rollback-image
      - use: rollback-txid
      - confirm: |-
          echo "$ALL_NN_HTTP" | tr , '\n' | (while read -r address; do
            curl -sS -m 10 -o /dev/null "${WEB_SCHEME:-http}://$address"; test $? = 7 || exit
          done)
        checks: no other NameNode runs
      - use: journalnodes-answer
      - {command: hdfs --daemon start namenode -rollingUpgrade rollback, discards: true}
      - {check: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', prints: standby, wait: true, shown: true}
  - {use: fetch-image, on: other-namenodes, title: 'Rebuild the other NameNodes, and start the DataNodes'}
  - {use: replace-name-dirs, on: other-namenodes, together: true, first: incoming-is-rolled-back}
  - do: Wait until it answers.
    on: other-namenodes
    together: true
    run: {check: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID"', prints: standby, wait: true}
  - do: >-
      Start the DataNode with this option, which restores the blocks that were deleted since `prepare`. One whose host is
      down needs the option at its next start. On a privileged port, root must start it.
    on: datanodes
    run:
      - stopped: datanode
      - hdfs --daemon start datanode -rollback
      - use: datanode-is-registered
  - *lost-datanodes
  - title: If damaged blocks keep the NameNodes in safe mode, leave it
    do: Wait until the NameNode has enough blocks, or until no more have been reported for 30 seconds.
    on: namenodes
    run:
      check: |-
        bean="${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::Safemode" &&
          first=$(curl -fsS "$bean") && echo "$first" | grep '"Safemode"' && (for _ in $(seq 30); do
            echo "$first" | grep -q 'needs additional' || break
            sleep 1 && test "$(curl -fsS "$bean")" = "$first" || exit
          done)
      wait: true
  - do: >-
      If blocks are still missing although the DataNodes have reported, they are those of appended files, or of DataNodes
      that are down. Leave safe mode then. This deletes no replica, and the final check names the damaged files.
    on: namenodes
    together: true
    if: |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::Safemode" |
        grep -o 'The reported blocks [0-9]* needs additional [0-9]* blocks'
    only: blocks are still missing
    run:
      - consent: DAMAGE_IS_ACCEPTED
      - {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode leave', prints: Safe mode is OFF}
  - {use: namenode-is-ready, together: true}
  - {use: start-zkfc-if-automatic, on: active, title: 'Make $ACTIVE_ID active, and start the other ZKFCs'}
  - do: If failover is manual, make $ACTIVE_ID active.
    if: {is: manual-failover}
    only: failover is manual
    run: hdfs haadmin -ns "$NAMESERVICE" -transitionToActive "$ACTIVE_ID"
  - use: one-is-active
  - use: restore-observers
  - {use: start-zkfc-if-automatic, on: other-namenodes, together: true}
  - title: Have the blocks of discarded files deleted, because new blocks get the same IDs
    do: >-
      Request a block report, so that the NameNode deletes the blocks of discarded files. New blocks get the same IDs, and
      a DataNode refuses one until it has deleted the old one.
    on: datanodes
    run: {command: 'hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -triggerBlockReport "$THIS_DN_IPC"', wait: true}
  - {use: release-kept-edits, together: true}
check:
  - use: no-upgrade-in-progress
  - use: namenode-runs-old-release
  - use: cluster-runs-one-release
  - {use: journal-takes-part, on: journalnodes}
  - use: zkfc-runs-if-automatic
  - do: >-
      Check that no file is damaged. If any are listed, the rollback is complete and HDFS is in service. Replace them with
      your copies before a NameNode restarts, because their missing blocks can keep it in safe mode.
    checks: no file is damaged
    fact: no-missing-blocks
    on: active
    together: false
    run:
      confirm: |-
        hdfs fsck -fs "hdfs://$NAMESERVICE" / -list-corruptfileblocks |
          awk '{print} /has (0|no) CORRUPT/ {intact = 1} END {exit !intact}'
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
    - use: fail-back
  proof:
    - use: restart-without-option
