# Steps that several runbooks have. `use: NAME` inserts them, and `on` beside it selects other hosts.
# src/runbook/safeguards.ts adds the checks of hosts and pid files, and src/runbook/rules.ts has the rules for steps.

active-is-active:
  do: Check that $ACTIVE_ID is active.
  fact: active-is-active
  run: &active-is-active {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', prints: active}

active-rpc-is-right:
  do: Check that ACTIVE_RPC is the address of $ACTIVE_ID.
  run: hdfs getconf -confKey "dfs.namenode.rpc-address.$NAMESERVICE.$ACTIVE_ID" | grep -Fx "$ACTIVE_RPC"

standby-is-standby:
  do: Check that $STANDBY_ID is a standby. An observer cannot take over.
  fact: standby-is-standby
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$STANDBY_ID"', prints: standby}

one-is-active:
  do: Wait until a NameNode is active.
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep -w active', wait: true}

standby-is-active:
  do: Check that $STANDBY_ID is now active.
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$STANDBY_ID"', prints: active, wait: true}

namenode-is-ready:
  do: Wait until the NameNode is healthy and has its block reports.
  on: namenodes
  fact: namenode-is-ready
  run:
    - &safe-mode-is-off {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode get', prints: Safe mode is OFF, wait: true}
    - hdfs haadmin -ns "$NAMESERVICE" -checkHealth "$THIS_ID"

no-missing-blocks:
  do: >-
    Check that no block is missing. A restarted NameNode stays in safe mode if more are missing than
    dfs.namenode.safemode.threshold-pct allows, by default one in a thousand.
  fact: no-missing-blocks
  if: hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep -w active
  run:
    confirm: |-
      hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -report -dead |
        awk '/Missing block/ {print; seen = 1; if ($(NF) != "0") missing = 1} END {exit missing || !seen}'

zkfc-runs:
  do: Check that the ZKFC runs.
  on: namenodes
  fact: zkfc-runs
  run: hdfs --daemon status zkfc

zkfc-runs-if-automatic:
  do: Check that the ZKFC runs, if failover is automatic.
  on: namenodes
  fact: zkfc-runs
  if: &failover-is-automatic |-
    for suffix in ".$NAMESERVICE" ''; do
      hdfs getconf -confKey "dfs.ha.automatic-failover.enabled$suffix" 2> /dev/null && break
    done | grep -ix true
  run: hdfs --daemon status zkfc

observers-are-listed:
  do: Check that an observer is in OBSERVER_IDS. It restarts as a standby, which can be elected.
  on: namenodes
  fact: observers-are-listed
  if: hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -x observer
  run: &is-listed-observer echo "$OBSERVER_IDS" | tr , '\n' | grep -Fx "$THIS_ID"

restore-observers:
  do: Make a restarted observer an observer again.
  on: other-namenodes
  if: *is-listed-observer
  run:
    - *safe-mode-is-off
    - echo y | hdfs haadmin -ns "$NAMESERVICE" -transitionToObserver --forcemanual "$THIS_ID"

edits-are-on-journalnodes:
  do: >-
    Check that SHARED_EDITS is the configured value, and that it names JournalNodes. If it is a directory, stop here:
    nothing but fencing keeps a second writer out of a directory, and this runbook could lose edits.
  on: active
  fact: edits-are-on-journalnodes
  run:
    command: |-
      for suffix in ".$NAMESERVICE.$THIS_ID" ".$NAMESERVICE" ''; do
        hdfs getconf -confKey "dfs.namenode.shared.edits.dir$suffix" 2> /dev/null && break
      done | grep -Fx "$SHARED_EDITS"
    prints: qjournal://

three-journalnodes:
  do: Check that there are at least three JournalNodes. With fewer, the active NameNode aborts when one is stopped.
  fact: three-journalnodes
  run: echo "$SHARED_EDITS" | grep ';.*;'

journal-takes-part:
  do: Roll the edit log, and check that this JournalNode has the new segment. A JournalNode rejoins only at a roll.
  on: journalnode
  fact: journal-takes-part
  run: &roll
    command: |-
      txid=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits | awk '/txid/ {print $6}') &&
        sleep 0.2 && ls "$JOURNAL_DIR/current/edits_inprogress_$(printf %019d "$txid")"
    wait: true

# The steps that stop, copy and roll handle one journal. Another nameservice can lose its quorum during them.
only-one-journal:
  do: >-
    Check that the JournalNode serves no other nameservice, unless its host is lost. The first command finds other
    journals beside this one, and the second finds journal directories that are configured per nameservice. If either
    succeeds, stop here: this runbook handles one journal, and could make another nameservice's active NameNode abort.
  on: journalnodes
  fact: only-one-journal
  run:
    - command: |-
        parent=$(dirname "$JOURNAL_DIR") &&
          grep -ls JOURNAL_NODE "$parent"/*/current/VERSION | grep -vFx "${JOURNAL_DIR%/}/current/VERSION"
      fails: true
    - command: |-
        hdfs getconf -confKey dfs.nameservices | grep , &&
          grep -Rh 'dfs.journalnode.edits.dir[.]' "$CONF_DIR/" | grep -v 'dir[.]perm'
      fails: true

source-is-another-journalnode:
  do: Check that the source of the copy is another JournalNode.
  run: {confirm: 'test "$GOOD_JN_HOST" != "$JN_HOST"'}

restart-journalnode:
  do: Restart the JournalNode, so that it reads the configuration. Go on to the next one only when it has rejoined.
  on: journalnodes
  run:
    - &others-are-majority
      command: |-
        txid=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits | awk '/txid/ {print $6}') && test -n "$txid" &&
          sleep 0.2 && own=$(find "$JOURNAL_DIR/current" -name "edits_*$(printf %019d "$txid")*" 2> /dev/null | wc -l) &&
          echo "$ALL_NN_HTTP" | tr , '\n' | while read -r address; do
            curl -fsS -m 10 "${WEB_SCHEME:-http}://$address/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::NameJournalStatus"
          done | grep -m 1 -o 'Writing segment[^"]*' | tr , '\n' | awk -v txid="$txid" -v own="$own" '
            {print; sub(/.*Written txid /, ""); if ($1 + 0 >= txid + 0 && !/re-sync/) current++}
            END {exit current - (own > 0) <= NR / 2}'
      wait: true
    - stop: journalnode
    - hdfs --daemon start journalnode
    - *roll

back-up-namenode:
  do: Copy the images and the local edits. A file that the NameNode renames or purges meanwhile is skipped.
  on: active
  run: {copy: NAME_DIR}

back-up-journal:
  do: Copy the journal. Only JournalNodes have the edits that an earlier active NameNode wrote since the last image.
  on: good-journalnode
  run: {copy: JOURNAL_DIR}

back-up-configuration:
  do: Copy the configuration.
  on: namenodes
  run: {copy: CONF_DIR}

stop-journalnode:
  do: Check that the other JournalNodes are a majority that takes edits, and stop this one.
  on: journalnodes
  run:
    - *others-are-majority
    - stop: journalnode

roll-without-journalnode:
  do: Roll the edit log. This succeeds only if a majority without the stopped JournalNode has every committed edit.
  run: &roll-edits hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits

stage-journal:
  do: Copy the journal, so that the next steps transfer files which no longer change.
  on: good-journalnode
  run:
    - copy: JOURNAL_DIR
    - ln -sfn "$(ls -dt "$BACKUP_DIR"/journal-?????? | head -n 1)" "$BACKUP_DIR/newest-journal"

copy-journal:
  do: >-
    Fetch that copy, and start the JournalNode. The open segment was copied while it was being written, so it is set
    aside. The directory gets its name only when it is complete.
  on: journalnode
  run:
    - stopped: journalnode
    - confirm: test ! -e "$JOURNAL_DIR/current"
    - mkdir -p "$JOURNAL_DIR/incoming" "$BACKUP_DIR"
    - scp -rp "$GOOD_JN_HOST:$BACKUP_DIR/newest-journal/current" "$JOURNAL_DIR/incoming/"
    - find "$JOURNAL_DIR/incoming" -name 'edits_inprogress_*' -exec mv {} "$BACKUP_DIR/" ';'
    - mv "$JOURNAL_DIR/incoming/current" "$JOURNAL_DIR/" && rmdir "$JOURNAL_DIR/incoming"
    - hdfs --daemon start journalnode

suspend-failover:
  do: >-
    With dfs.ha.nn.not-become-active-in-safemode, safe mode makes the active NameNode unhealthy. Stop the other ZKFCs
    then, so that no failover begins.
  on: other-namenodes
  if: &safe-mode-is-unhealthy hdfs getconf -confKey dfs.ha.nn.not-become-active-in-safemode | grep -ix true
  run:
    - *active-is-active
    - stop: zkfc

resume-failover:
  do: Start that ZKFC again. The failover to $ACTIVE_ID changes nothing, and succeeds once its ZKFC holds the lock.
  on: other-namenodes
  if: *safe-mode-is-unhealthy
  run:
    - *active-is-active
    - {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$THIS_ID" "$ACTIVE_ID"', wait: true}
    - hdfs --daemon start zkfc

# bootstrapStandby erases the name directory before it checks the shared edits, so the new image comes first. It can
# also exit with code 6 while clients write.
save-image:
  do: >-
    Block writes, and save a new image. If this or the next step fails, leave safe mode before you investigate. You need
    not change dfs.namenode.support.allow.format for the next step.
  run:
    - *active-is-active
    - hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode enter
    - {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -saveNamespace', prints: Save namespace successful}

bootstrap:
  do: >-
    Replace the contents of this host's name directories with that image. Hadoop would erase them even under a running
    NameNode. The first option overrides a key that could forbid the command, and the second keeps it from copying from
    a third NameNode.
  on: standby
  run:
    - stopped: namenode
    - |-
      hdfs namenode -D dfs.namenode.support.allow.format=true -D "dfs.ha.namenodes.$NAMESERVICE=$ACTIVE_ID,$THIS_ID" \
        -bootstrapStandby -force -nonInteractive

allow-writes:
  do: Allow writes again.
  run: {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode leave', prints: Safe mode is OFF}

stop-standby:
  do: Stop the NameNode, if it runs.
  on: standby
  run:
    - *active-is-active
    - stop: namenode

stop-namenode:
  do: Stop the NameNode, if it runs.
  on: namenodes
  run: {stop: namenode}

start-namenode:
  do: Start the NameNode.
  on: standby
  run: hdfs --daemon start namenode

restart-standby:
  do: >-
    Restart the NameNode, which must not be active, and its ZKFC. Wait for its block reports, which can take minutes.
    The roll lets it read recent deletes, so that it does not wait for their blocks.
  on: other-namenodes
  run:
    - hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -xE 'standby|observer'
    - stop: zkfc
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode
    - *safe-mode-is-off
    - hdfs --daemon start zkfc

fail-over:
  do: Hand the active role to $STANDBY_ID. The command is refused until its ZKFC has found it healthy.
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$ACTIVE_ID" "$STANDBY_ID"', wait: true}

is-not-active:
  do: Check that this NameNode is not active. Make sure that one which does not answer is really down.
  on: other-namenodes
  fact: is-not-active
  run: &is-not-active {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -x active', fails: true}

stop-zkfcs:
  - do: Stop the standbys' ZKFCs first, so that no failover begins.
    on: other-namenodes
    run:
      - *is-not-active
      - stop: zkfc
  - do: Stop the last ZKFC.
    on: active
    run: {stop: zkfc}

format-election:
  do: Create an empty election znode. This removes the lock and the record of the last active NameNode.
  on: active
  run: hdfs zkfc -formatZK -force

start-zkfc:
  do: Start the ZKFC.
  on: namenodes
  run: hdfs --daemon start zkfc

refresh-datanodes:
  do: >-
    Make the DataNode read the new addresses, if it runs. If its release refuses that, restart it instead, and wait until
    it is live again before you go on to the next one.
  on: datanodes
  if: pgrep -f '[-]Dproc_datanode'
  run: |-
    address=$(hdfs getconf -confKey dfs.datanode.ipc.address) &&
      hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -refreshNamenodes "$(hostname):${address##*:}"

room-for-image:
  do: Check that there is room for one more image.
  on: active
  run:
    confirm: |-
      needed=$(du -k "$NAME_DIR"/current/fsimage_* | sort -n | awk 'END {print $1}') &&
        test "$(df -Pk "$NAME_DIR" | awk 'NR == 2 {print $4}')" -gt "$needed"

name-dirs-are-listed:
  do: >-
    Check that NAME_DIRS has exactly the configured directories, as plain paths. All are erased, but only the listed ones
    are checked and copied.
  on: standby
  run:
    confirm: |-
      names=$(for suffix in ".$NAMESERVICE.$THIS_ID" ".$NAMESERVICE" ''; do
        hdfs getconf -confKey "dfs.namenode.name.dir$suffix" 2> /dev/null && break
      done) && edits=$(for suffix in ".$NAMESERVICE.$THIS_ID" ".$NAMESERVICE" ''; do
        hdfs getconf -D "dfs.namenode.name.dir=$names" -confKey "dfs.namenode.edits.dir$suffix" 2> /dev/null && break
      done) && configured=$(echo "$names,$edits" | tr , '\n' |
        sed -E 's/^[[:space:]]+|[[:space:]]+$//g; /^(qjournal:|$)/d; /^file:/s/%/\\x/g; s|^file:(//[^/]*)?||; s|/+$||' |
        while read -r dir; do printf '%s%b\n' "${HALAB_ROOT-}" "$dir"; done | sort -u) &&
        test "$configured" = "$(echo "$NAME_DIRS" | tr , '\n' | sed -E 's|/+$||' | sort -u)"

standby-has-no-other-namespace:
  - do: Print the block pool of the active NameNode, and set BLOCK_POOL_ID to it.
    on: active
    run:
      - grep blockpoolID "$NAME_DIR/current/VERSION"
      - grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"
  - do: >-
      Check that no directory here has another namespace. If one has, stop here, because one of the NameNodes was
      formatted and this may be the only copy of your files. See `halab runbook restore-formatted-namenode`.
    on: standby
    run:
      confirm: |-
        echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          found=$(LC_ALL=C grep -a blockpoolID= "$dir/current/VERSION" 2>&1)
          echo "$dir" | grep -q '^/' && echo "$found" | grep -xE -e "blockpoolID=$BLOCK_POOL_ID" -e '(.*No such file.*)?' || exit
        done)

# `-format -clusterId ID` keeps the clusterID, and nameservices share it. Only blockpoolID and namespaceID identify a
# namespace. A DataNode also creates a pool for a formatted NameNode, so only the blocks show which one has the data.
active-has-namespace:
  - do: >-
      List the block pools that hold blocks here, and set BLOCK_POOL_ID to this nameservice's. Then print the pool's
      other IDs, and set NAMESPACE_ID and CLUSTER_ID. If this DataNode has no blocks, use another one.
    on: datanode
    run:
      - {command: 'find "$DATA_DIR/current" -name ''blk_*'' | grep -o ''BP-[^/]*'' | sort -u', prints: $BLOCK_POOL_ID}
      - {command: 'grep namespaceID "$DATA_DIR/current/$BLOCK_POOL_ID/current/VERSION"', prints: $NAMESPACE_ID}
      - {command: 'grep clusterID "$DATA_DIR/current/VERSION"', prints: $CLUSTER_ID}
  - do: >-
      Check that this NameNode has those IDs. If it has not, it was formatted, and copying from it would lose every
      file. The clusterID alone proves nothing, because -format -clusterId keeps it.
    on: active
    run:
      - grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"
      - grep -Fx "namespaceID=$NAMESPACE_ID" "$NAME_DIR/current/VERSION"
      - grep -Fx "clusterID=$CLUSTER_ID" "$NAME_DIR/current/VERSION"

standby-has-no-blocks:
  - do: Print the block pool of the namespace that will be erased, and set FORMATTED_POOL_ID to it.
    on: standby
    run:
      - grep blockpoolID "$NAME_DIR/current/VERSION"
      - grep -Fx "blockpoolID=$FORMATTED_POOL_ID" "$NAME_DIR/current/VERSION"
  - do: >-
      Check that this pool holds no blocks. If it holds any, stop here: $STANDBY_ID may have the only copy of a namespace
      with files. In a large cluster, a few DataNodes that have been in service for long are enough.
    on: datanodes
    run:
      - ls "$DATA_DIR/current/VERSION"
      - {command: 'find "$DATA_DIR/current" -name ''blk_*'' | grep -F -m 1 "$FORMATTED_POOL_ID/"', fails: true}

back-up-erased-namenode:
  do: Copy what is in the directories that -bootstrapStandby will erase.
  on: standby
  run: {copy: NAME_DIRS}

standby-has-namespace:
  do: Check that the NameNode has the old block pool again.
  on: standby
  run: grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"

only-one-nameservice:
  do: >-
    Check that the cluster has no other nameservice. In a federation, each one must be prepared, finalized or rolled back
    together with the DataNodes that they share, which this runbook does not do.
  fact: only-one-nameservice
  run: |-
    for key in dfs.internal.nameservices dfs.nameservices; do
      hdfs getconf -confKey "$key" 2> /dev/null | grep . && break
    done | grep -Fx "$NAMESERVICE"

no-upgrade-in-progress:
  do: Check that no rolling upgrade is in progress.
  run: hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade query | grep -E 'no rolling upgrade|is finalized'

namenode-runs-old-release:
  do: Check that the NameNode runs $OLD_VERSION.
  on: namenodes
  run: |-
    curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion" |
      cut -d '"' -f 4 | grep -Fx "$OLD_VERSION"

restart-zkfc-if-automatic:
  do: Restart the ZKFC, if failover is automatic.
  on: other-namenodes
  if: *failover-is-automatic
  run:
    - &is-standby hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -xE 'standby|observer'
    - stop: zkfc
    - hdfs --daemon start zkfc

stop-zkfcs-if-automatic:
  - do: If failover is automatic, stop the standbys' ZKFCs first, so that no failover begins.
    on: other-namenodes
    if: *failover-is-automatic
    run:
      - *is-not-active
      - stop: zkfc
  - do: If failover is automatic, stop the last ZKFC.
    on: active
    if: *failover-is-automatic
    run: {stop: zkfc}

start-zkfc-if-automatic:
  do: Start the ZKFC, if failover is automatic.
  on: namenodes
  if: *failover-is-automatic
  run: hdfs --daemon start zkfc

upgrade-namenode:
  do: >-
    Restart the NameNode, which must not be active, on the new release. It needs this option at every start until the
    upgrade is finalized, also from a service manager. Wait for its block reports.
  on: other-namenodes
  run:
    - *is-standby
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode -rollingUpgrade started
    - *safe-mode-is-off
    - |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion" |
        cut -d '"' -f 4 | grep -Fx "$NEW_VERSION"

# With manual failover, -failover needs a fencing method, which such a cluster may lack.
fail-over-either-way:
  - do: If failover is automatic, hand the active role to $STANDBY_ID. This is refused until its ZKFC finds it healthy.
    if: *failover-is-automatic
    run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$ACTIVE_ID" "$STANDBY_ID"', wait: true}
  - do: If failover is manual, hand the active role to $STANDBY_ID in two steps.
    if: &failover-is-manual |-
      for suffix in ".$NAMESERVICE" ''; do
        hdfs getconf -confKey "dfs.ha.automatic-failover.enabled$suffix" 2> /dev/null && break
      done | grep -ivx true
    run:
      - hdfs haadmin -ns "$NAMESERVICE" -transitionToStandby "$ACTIVE_ID"
      - hdfs haadmin -ns "$NAMESERVICE" -transitionToActive "$STANDBY_ID"

fail-back-either-way:
  - do: If failover is automatic, hand the active role back to $ACTIVE_ID.
    if: *failover-is-automatic
    run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$STANDBY_ID" "$ACTIVE_ID"', wait: true}
  - do: If failover is manual, hand the active role back to $ACTIVE_ID in two steps.
    if: *failover-is-manual
    run:
      - hdfs haadmin -ns "$NAMESERVICE" -transitionToStandby "$STANDBY_ID"
      - hdfs haadmin -ns "$NAMESERVICE" -transitionToActive "$ACTIVE_ID"

save-finalized-image:
  do: >-
    Save an image on this NameNode, which must not be active, once it has read the finalization. Without one, it cannot
    restart if a file was truncated during the upgrade, and exits with "Mismatched block IDs or generation stamps".
  on: other-namenodes
  run:
    - *is-standby
    - {command: 'ls "$NAME_DIR"/current/fsimage_rollback_*', fails: true, wait: true}
    - hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode enter
    - {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -saveNamespace', prints: Save namespace successful}
    - {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode leave', prints: Safe mode is OFF}

activate-if-manual:
  do: If failover is manual, make $ACTIVE_ID active.
  if: *failover-is-manual
  run: hdfs haadmin -ns "$NAMESERVICE" -transitionToActive "$ACTIVE_ID"

# For rehearsals.
restart-without-option:
  do: Restart a standby as usual.
  on: standby
  run:
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode
    - *safe-mode-is-off

# For rehearsals, in which the replicas of the first file can all be on other DataNodes.
store-block:
  do: Write a file until this DataNode has a block.
  on: datanode
  run:
    command: |-
      find "$DATA_DIR/current/$BLOCK_POOL_ID" -name 'blk_*' | grep -q . || {
        echo block | hdfs dfs -put -f - "hdfs://$NAMESERVICE/runbook-block" &&
          find "$DATA_DIR/current/$BLOCK_POOL_ID" -name 'blk_*' | grep -q .; }
    wait: true
