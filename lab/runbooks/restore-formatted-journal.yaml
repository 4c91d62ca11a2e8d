title: Restore a NameNode and JournalNodes that were formatted together
when: >-
  -format was run on one NameNode host, and also erased the JournalNodes. The active NameNode aborts, and the
  JournalNodes reject it with "Incompatible namespaceID". Its name directory is now the only copy of the namespace: do
  not run -bootstrapStandby or -format on its host. Nothing is lost if it has been the only active one since its newest
  image. Otherwise it is outdated, and once out of safe mode it would have the DataNodes delete every newer block.
impact: Reads and writes fail until the surviving NameNode has restarted and the DataNodes agree with it. The JournalNodes restart one at a time.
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
      - &edits-are-complete
        check: |-
          files=$(ls "$NAME_DIR/current" "$EDITS_DIR/current") && echo "$files" | sort -u | awk -F '[_-]' '
            function key(txid) {return sprintf("%.0f", txid)}
            /^fsimage_[0-9]+$/ {txid = key($2 + 1)}
            /^edits_[0-9]+-[0-9]+$/ {after[key($2)] = key($3 + 1)}
            /^edits_inprogress_[0-9]+$/ {open = key($3)}
            END {while (txid in after) txid = after[txid]; print (open != "" && txid == open ? "complete" : "gap")}'
        prints: complete
      - command: files=$(ls "$EDITS_DIR/current") && echo "$files" | grep -xE 'edits_inprogress_[0-9]+' | tail -n 1
        notes: OPEN_SEGMENT
  # If a file cannot be read to its end, the values are too low, which can only stop the runbook.
  - do: Print the last transaction and the newest generation stamp, and set LAST_TXID and GENERATION_STAMP to them.
    on: active
    run:
      - &last-txid
        check: |-
          files=$(ls "$EDITS_DIR/current") && open=$(echo "$files" | grep -xE 'edits_inprogress_[0-9]+' | tail -n 1) &&
            { echo "<TXID>$((10#${open##*_} - 1))"; hdfs oev -v -i "$EDITS_DIR/current/$open" -o /dev/null; } |
            grep -oE '<TXID>[0-9]+' | tail -n 1 | cut -d '>' -f 2
        notes: LAST_TXID
        renews: true
        shown: true
      - &generation-stamp
        check: |-
          files=$(ls "$NAME_DIR/current" "$EDITS_DIR/current") && image=$(echo "$files" | grep -xE 'fsimage_[0-9]+' | sort | tail -n 1) &&
            (for file in $(echo "$files" | awk -F '[_-]' -v image="${image#*_}" '/^edits_.*[0-9]$/ && $(NF) + 0 > image + 0' | sort -ru); do
              hdfs oev -v -i "$EDITS_DIR/current/$file" -o /dev/null | grep -oE '<GENSTAMPV2>[0-9]+' && exit
            done; hdfs oiv -p XML -i "$NAME_DIR/current/$image" | grep -oE -m 1 '<genstampV2>[0-9]+') | tail -n 1 | cut -d '>' -f 2
        notes: GENERATION_STAMP
        renews: true
        shown: true
  # A replica's stamp is in the name of its checksum file. An append or a recovery also gives it a new one.
  - &no-newer-block
    do: >-
      Check that no block here is newer than the namespace of $ACTIVE_ID. If any is, another NameNode was active later, and
      $ACTIVE_ID would have the listed blocks deleted. Do not let it become active and leave safe mode. A person must
      decide: find the newer name directory, or copy these blocks elsewhere and accept the loss of their files.
    checks: no DataNode has a newer block
    on: datanodes
    run:
      confirm: |-
        echo "$DATA_DIRS" | tr , '\n' | while read -r dir; do
          test -n "$BLOCK_POOL_ID" && ls "$dir/current/VERSION" || continue
          test ! -e "$dir/current/$BLOCK_POOL_ID" || find "$dir/current/$BLOCK_POOL_ID/current" -name 'blk_*.meta' || echo unreadable
        done | awk -F _ -v stamp="$GENERATION_STAMP" '/VERSION$/ {seen = 1; next} /^unreadable/ {print; failed = 1}
          $(NF) + 0 > stamp + 0 {sub(/_[0-9]+.meta$/, ""); print; lost++}
          END {print lost + 0, "blocks would be lost here"; exit lost || failed || !seen}'
      summary: list the blocks whose generation stamp is above $GENERATION_STAMP
      proves: no-newer-block
      shown: true
  - &no-newer-image
    do: >-
      Check that this NameNode has no later transactions of that namespace. If it has, $ACTIVE_ID is outdated, and the
      changes in the listed files would be lost. A person must decide which namespace to restore.
    checks: no other NameNode has a newer image
    on: other-namenodes
    run:
      confirm: |-
        echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          echo "$dir" | grep -q '^/' && test -n "$BLOCK_POOL_ID" || exit
          grep -qsFx "blockpoolID=$BLOCK_POOL_ID" "$dir/current/VERSION" || continue
          files=$(ls "$dir/current") && echo "$files" | awk -F '[_-]' -v last="$LAST_TXID" '
            /^(fsimage|edits|edits_inprogress)_[0-9-]+$/ && $(NF) + 0 > last + 0 {print; newer = 1} END {exit newer}' || exit
        done)
      summary: list the images and segments after transaction $LAST_TXID
      proves: no-newer-image
      shown: true
  - do: Check that the DataNode's metrics can be read, if it runs. A later step needs them, and those of $ACTIVE_ID.
    checks: JMX can be read
    on: datanodes
    if: {is: datanode-running}
    run:
      command: curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=Hadoop:service=DataNode,name=DataNodeInfo::BPServiceActorInfo"
      prints: BPServiceActorInfo
  - do: >-
      Check that this NameNode wrote no later segment of that namespace. If it did, it was active after $ACTIVE_ID, and
      you must begin again with its ID as ACTIVE_ID.
    checks: no other NameNode has later edits
    on: other-namenodes
    if: LC_ALL=C grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION" 2>&1 | grep -v 'No such file'
    run:
      confirm: |-
        files=$(ls "$EDITS_DIR/current") && echo "$files" | grep -E '^edits_(inprogress_)?[0-9]' | tr -c '0-9\n' ' ' |
          awk -v open="$OPEN_SEGMENT" 'BEGIN {sub(/.*_/, "", open)} $1 + 0 > open + 0 {later = 1} END {exit later}'
  # A ZKFC writes the breadcrumb before it promotes its NameNode. The previous step has cleared one that still has its
  # directory, and one that has edits in the new namespace was elected after the format.
  - do: >-
      If ZooKeeper's breadcrumb names this NameNode as the last active one, check that it was elected only after the
      format. Otherwise it was active after $ACTIVE_ID, which lacks its edits and would have its blocks deleted. A person
      must decide: find its name directory, or copy the newer blocks from every DataNode and accept the loss of their files.
    checks: ZooKeeper shows no later active NameNode
    on: other-namenodes
    if: |-
      parent=$(for suffix in ".$NAMESERVICE.$THIS_ID" ".$NAMESERVICE" ''; do
        hdfs getconf -confKey "ha.zookeeper.parent-znode$suffix" 2> /dev/null && break
      done) && zkCli.sh -server "$ZK_QUORUM" get "$parent/$NAMESERVICE/ActiveBreadCrumb" 2>&1 | tr -d '\n' |
        LC_ALL=C grep -acE "$(printf '\022')[^[:alnum:]]?$THIS_ID$(printf '\032')"
    run:
      confirm: |-
        { grep -sFx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION" ||
          find "$EDITS_DIR/current" -name 'edits_*[0-9]' | grep .; }
      summary: look for the old namespace here, or for edits since the format
      proves: no-later-active
  # Each later election overwrites the breadcrumb, also one that $ACTIVE_ID wins after a restart.
  - do: >-
      Check that the breadcrumb names $ACTIVE_ID, and is older than its last edit. Otherwise ZooKeeper cannot tell which
      NameNode was active before the format. Then look for "Successfully transitioned" in the log of every ZKFC.
    checks: $ACTIVE_ID was the last active NameNode
    on: active
    if: |-
      parent=$(for suffix in ".$NAMESERVICE.$ACTIVE_ID" ".$NAMESERVICE" ''; do
        hdfs getconf -confKey "ha.zookeeper.parent-znode$suffix" 2> /dev/null && break
      done); znode="$parent/$NAMESERVICE/ActiveBreadCrumb"
      written=$(TZ=UTC zkCli.sh -server "$ZK_QUORUM" stat "$znode" 2>&1 | sed -n 's/^mtime = //p')
      if test -z "$written"; then
        echo "$znode is missing, or cannot be read"
      elif ! zkCli.sh -server "$ZK_QUORUM" get "$znode" 2>&1 | tr -d '\n' |
        LC_ALL=C grep -acE "$(printf '\022')[^[:alnum:]]?$ACTIVE_ID$(printf '\032')" > /dev/null; then
        echo "$znode of $written does not name $ACTIVE_ID, or cannot be read"
      else
        ! find "$EDITS_DIR/current" -name "$OPEN_SEGMENT" -newermt "$written" | grep -q . &&
          echo "$znode of $written is newer than the last edit of $ACTIVE_ID"
      fi
    run: {consent: WAS_LAST_ACTIVE}
  - use: other-journals-take-edits
  - use: active-rpc-is-right
  - use: zkfc-runs
  - {use: room-for-image, on: other-namenodes}
backup:
  - title: Stop the NameNodes and the ZKFCs, and back up the only copy of the namespace
    do: Stop the NameNode, if it runs, and its ZKFC. Without a ZKFC, a NameNode stays a standby, which deletes no block.
    on: namenodes
    run:
      - {stop: namenode, staysDown: true}
      - {stop: zkfc, staysDown: true}
  - do: Copy every name and edits directory, which the next steps write to. Then take the copy to another machine too.
    on: active
    together: true
    run: {copy: NAME_DIRS}
  - do: Read the namespace's IDs and its end again, now that it cannot change, and set the variables to them.
    checks: its local edits are complete
    on: active
    together: true
    run:
      - *edits-are-complete
      - {use: active-block-pool, shown: true}
      - {check: 'sed -n ''s/^namespaceID=//p'' "$NAME_DIR/current/VERSION"', notes: NAMESPACE_ID}
      - *last-txid
      - *generation-stamp
repair:
  - title: Set each journal aside
    do: >-
      Restart the JournalNode without its journal, which has any edits that were written after the format. If it has
      later edits of the namespace of $ACTIVE_ID, stop here: the cluster has been repaired since, or was never formatted.
    on: journalnodes
    run:
      # An attempt that did not finish leaves a journal of the same namespace.
      - confirm: |-
          found=$(LC_ALL=C grep namespaceID= "$JOURNAL_DIR/current/VERSION" 2>&1 | grep -E '^namespaceID=|No such file') &&
            { test "$found" != "namespaceID=$NAMESPACE_ID" ||
              find "$JOURNAL_DIR/current" -name 'edits_*[0-9]' | while read -r file; do
                echo "<TXID>${file##*[_-]}"
                test "${file%_inprogress_*}" = "$file" || hdfs oev -v -i "$file" -o /dev/null || echo '<TXID>unreadable'
              done | awk -F '>' -v last="$LAST_TXID" '/<TXID>/ && ($2 + 0 > last + 0 || /unreadable/) {later = 1} END {exit later}'; }
        checks: the journal has no edit that $ACTIVE_ID lacks
        summary: look for edits of the namespace $NAMESPACE_ID after transaction $LAST_TXID
        proves: dispensable
      - stop: journalnode
      - aside: JOURNAL_DIR
      - hdfs --daemon start journalnode
      - use: other-journals-take-edits
  - title: Fill the JournalNodes from the local edits, and start $ACTIVE_ID in safe mode
    do: Copy the local edits to the JournalNodes. Without -force, Hadoop refuses if one of them has a journal.
    on: active
    run:
      - stopped: namenode
      - check: grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"
        checks: $ACTIVE_ID has the old namespace
      - use: journalnodes-answer
      - {command: hdfs namenode -initializeSharedEdits -nonInteractive, repeatsPrevious: true}
  # A start option could hold it too, but a service manager passes none on.
  - do: >-
      Start the NameNode, and enter safe mode as soon as it answers. The safe mode of a start would end by itself, although
      there are newer blocks. This one lasts until you end it, or until the NameNode restarts.
    on: active
    run:
      - stopped: zkfc
      - hdfs --daemon start namenode
      - {check: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', wait: true}
      - {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode enter', prints: Safe mode is ON, wait: true}
  - title: Compare the namespace with the DataNodes and the other NameNodes. If they are newer, stop, and let a person decide
    do: Check that the NameNode is a standby in safe mode. If it has restarted, enter safe mode again.
    checks: $ACTIVE_ID is held in safe mode
    on: active
    run:
      - &is-standby {check: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', prints: standby}
      - {check: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode get', prints: Safe mode is ON}
  - *no-newer-image
  - *no-newer-block
  - do: List the data directories that could not be compared. Mount each again, or confirm that its newer blocks may be lost.
    on: datanodes
    together: true
    if: |-
      echo "$DATA_DIRS" | tr , '\n' | while read -r dir; do
        test -r "$dir/current/VERSION" || echo "$THIS_HOST:$dir"
      done | grep .
    run: {consent: UNSEEN_MAY_BE_LOST}
  # The other NameNodes were stopped before this one started, so a report since then has gone to it.
  - do: >-
      Wait until the DataNode has sent a block report to $ACTIVE_ID. Restart one that does not, because it may have
      joined the formatted namespace.
    checks: every running DataNode has reported
    on: datanodes
    together: true
    if: {is: datanode-running}
    only: it runs
    run:
      check: |-
        uptime=$(curl -fsS "${WEB_SCHEME:-http}://$ACTIVE_HTTP/jmx?get=java.lang:type=Runtime::Uptime" | grep '"Uptime"' | tr -dc 0-9) &&
          curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=Hadoop:service=DataNode,name=DataNodeInfo::BPServiceActorInfo" |
          tr '}' '\n' | grep -F "$BLOCK_POOL_ID" | grep RUNNING | grep -oE 'LastBlockReport[^0-9]*[0-9]+' |
          awk -F '"' -v uptime="$uptime" '$(NF) * 1000 < uptime + 0 {reported = 1} END {exit !reported}'
      wait: true
      proves: reported
      shown: true
  - do: Wait until enough of the namespace's blocks are reported. Manual safe mode hides that the NameNode waits for them.
    checks: $ACTIVE_ID has its blocks
    on: active
    run:
      check: |-
        curl -fsS "${WEB_SCHEME:-http}://$ACTIVE_HTTP/jmx?qry=Hadoop:service=NameNode,name=StartupProgress" |
          grep -E '"SafeModePercentComplete" : 1([.]0)?,?$'
      wait: true
      shown: true
  # A standby sets aside each reported replica that its namespace does not explain. The time since it loaded edits shows
  # when the cache of its metrics has been refreshed.
  - do: >-
      If a live DataNode was not compared, check that none has reported a replica that the namespace does
      not explain. If the number is not 0, a person must decide: run the page's comparison on the other DataNodes.
    checks: no unlisted DataNode disagrees
    on: active
    if: |-
      listed=$(echo "$DATANODE_HOSTS" | tr , '\n' | grep -vFx "$(echo "$LOST_HOSTS" | tr , '\n')" | while read -r host; do
        printf '"%s:\n"%s.\n' "$host" "$host" && getent ahosts "$host" | sed -E 's/^([^ ]*).*/"\1:/'
      done) && curl -fsS "${WEB_SCHEME:-http}://$ACTIVE_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::LiveNodes" |
        tr '}' '\n' | grep xferaddr | grep -vF "$listed"
    run:
      confirm: |-
        bean="${WEB_SCHEME:-http}://$ACTIVE_HTTP/jmx?qry=Hadoop:service=NameNode,name=FSNamesystem" &&
          first=$(curl -fsS "$bean" | grep MillisSinceLastLoadedEdits) &&
          while curl -fsS "$bean" | grep -qFx "$first"; do sleep 1; done &&
          curl -fsS "$bean" | awk '/"PendingDataNodeMessageCount"/ {print; none = $3 + 0 == 0} END {exit !none}'
  # DeadNodes also has the hosts of dfs.hosts that have never registered.
  - do: >-
      List the DataNodes whose disks were not compared. Run the page's comparison on each, or confirm that its newer
      blocks may be lost.
    on: active
    if: |-
      listed=$(echo "$DATANODE_HOSTS" | tr , '\n' | while read -r host; do
        printf '"%s:\n"%s.\n' "$host" "$host" && getent ahosts "$host" | sed -E 's/^([^ ]*).*/"\1:/'
      done) && { echo "$LOST_HOSTS" | tr , '\n' && for nodes in LiveNodes DeadNodes; do
        curl -fsS "${WEB_SCHEME:-http}://$ACTIVE_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::$nodes"
      done | tr '}' '\n' | grep xferaddr | grep -vF "$listed" | sed -E 's/.*xferaddr[\\":]*([^\\"]*).*/\1/'; } | sort -u | grep .
    run: {consent: UNSEEN_MAY_BE_LOST}
  # No image records the DataNodes, so nothing shows one that is down and in no list.
  - do: Confirm that the cluster has no further DataNode, running or not. It would delete its newer blocks when it returns.
    checks: you know of no further DataNode
    on: active
    run:
      - check: 'echo "DATANODE_HOSTS: $DATANODE_HOSTS"'
      - consent: NO_FURTHER_DATANODE
  - title: Leave safe mode. From then on, the DataNodes delete every block that $ACTIVE_ID does not know
    do: Leave safe mode, and start the ZKFC. The NameNode then has the DataNodes delete every block that it does not know.
    on: active
    irreversible: true
    run:
      - *is-standby
      - {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode leave', prints: Safe mode is OFF}
      - hdfs --daemon start zkfc
  - use: one-is-active
  - {use: namenode-is-ready, on: active}
  - {use: fetch-image, on: other-namenodes, first: active-is-active, title: Rebuild the other NameNodes}
  - {use: replace-name-dirs, on: other-namenodes, together: true, first: [active-has-every-edit, incoming-has-namespace]}
  - {use: restore-observers, together: true}
  - {use: start-zkfc, on: other-namenodes, together: true}
check:
  - use: standby-has-namespace
  - use: namenode-is-ready
  - use: zkfc-runs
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
