# Steps that several runbooks have. `use: NAME` inserts them, and `on` beside it selects other hosts.
# src/runbook/safeguards.ts adds the checks of hosts, supervisors, ssh and space, and src/runbook/rules.ts has the rules for steps.
# A command is a change unless it is written as a check. One that cannot be repeated needs `done`.

restore-observers:
  do: Make a restarted observer an observer again.
  on: other-namenodes
  if: echo "$OBSERVER_IDS" | tr , '\n' | grep -Fx "$THIS_ID"
  only: it was an observer
  run:
    - use: safe-mode-is-off
    - echo y | hdfs haadmin -ns "$NAMESERVICE" -transitionToObserver --forcemanual "$THIS_ID"

stop-journalnode:
  do: Stop the JournalNode, if the others are a majority that takes edits.
  on: journalnode
  run:
    - use: others-are-majority
    - stop: journalnode

restart-journalnode:
  do: Restart the JournalNode, if the others are a majority that takes edits. Go on only when it has rejoined.
  on: journalnodes
  run:
    - use: others-are-majority
    - stop: journalnode
    - hdfs --daemon start journalnode
    - use: journal-takes-part

back-up-namenode:
  do: Copy the images and the local edits. A file that the NameNode renames or purges meanwhile is skipped.
  on: active
  run: {copy: NAME_DIR}

back-up-journal:
  do: Copy the journal. Only JournalNodes have the edits that an earlier active NameNode wrote since the last image.
  on: good-journalnode
  together: true
  run: {copy: JOURNAL_DIR}

back-up-configuration:
  do: Copy the configuration.
  on: namenodes
  together: true
  run: {copy: CONF_DIR}

roll-without-journalnode:
  do: Roll the edit log. This succeeds only if a majority without the stopped JournalNode has every committed edit.
  run: &roll-edits hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits

stage-journal:
  do: >-
    Copy the journal, so that the next step transfers files which do not change. The open segment is being written, so
    its copy is left out.
  on: good-journalnode
  run:
    - use: journal-takes-part
    - copy: JOURNAL_DIR
    - command: |-
        copies=$(ls -dt "$BACKUP_DIR"/journal-??????) && ln -sfn "$(echo "$copies" | head -n 1)" "$BACKUP_DIR/newest-journal"
      summary: link that copy as $BACKUP_DIR/newest-journal
    - find "$BACKUP_DIR/newest-journal/current" -name 'edits_inprogress_*' -exec mv -n {} "$BACKUP_DIR/newest-journal/" ';'

copy-journal:
  do: Fetch that copy, rename it into place when it is complete, and start the JournalNode. An old journal is renamed aside.
  on: journalnode
  run:
    - command: |-
        { test ! -e "$JOURNAL_DIR/incoming" || mv -n "$JOURNAL_DIR/incoming" "$(mktemp -d "$JOURNAL_DIR/unused-XXXXXX")"; } &&
          mkdir -p "$JOURNAL_DIR/incoming" &&
          scp -rp "$GOOD_JN_HOST:$BACKUP_DIR/newest-journal/current" "$JOURNAL_DIR/incoming/"
      summary: fetch the copy from $GOOD_JN_HOST into $JOURNAL_DIR/incoming
    - stopped: journalnode
    - {check: *roll-edits, checks: a majority without it has every edit, prints: New segment, wait: true, proves: dispensable}
    - aside: JOURNAL_DIR
    - command: |-
        test ! -e "$JOURNAL_DIR/current" && mv -n "$JOURNAL_DIR/incoming/current" "$JOURNAL_DIR/" && rmdir "$JOURNAL_DIR/incoming"
      summary: rename $JOURNAL_DIR/incoming/current into place
      done: test -d "$JOURNAL_DIR/current" && test ! -e "$JOURNAL_DIR/incoming/current"
    - hdfs --daemon start journalnode

suspend-failover:
  do: >-
    With dfs.ha.nn.not-become-active-in-safemode, safe mode makes the active NameNode unhealthy. Stop the other ZKFCs
    then, so that no failover begins.
  on: other-namenodes
  if: &safe-mode-is-unhealthy hdfs getconf -confKey dfs.ha.nn.not-become-active-in-safemode | grep -ix true
  only: safe mode counts as unhealthy
  decidedAnywhere: true
  run:
    - use: active-is-active
    - stop: zkfc

resume-failover:
  do: Start that ZKFC again. The failover to $ACTIVE_ID changes nothing, and succeeds once its ZKFC holds the lock.
  on: other-namenodes
  if: *safe-mode-is-unhealthy
  only: its ZKFC was stopped
  decidedAnywhere: true
  run:
    - use: active-is-active
    - {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$THIS_ID" "$ACTIVE_ID"', wait: true}
    - hdfs --daemon start zkfc

# Hadoop gets new directories, so a failure leaves the old ones as they are. It could not be given the old ones without
# -force if one is a mount point, or if its parent is root's.
fetch-image:
  do: >-
    Copy the image of $ACTIVE_ID into a new directory `incoming` in each name directory. Without -force, Hadoop refuses one
    that is not empty. Exit code 6 means that the journal lacks edits after that image, which a roll may remedy. The first
    option overrides a key that could forbid the command, and the second keeps it from copying from a third NameNode.
  on: standby
  run:
    command: |-
      (for _ in 1 2 3; do
        echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          test ! -e "$dir/incoming" || mv -n "$dir/incoming" "$(mktemp -d "$dir/unused-XXXXXX")" || exit
        done) &&
      hdfs namenode -D dfs.namenode.support.allow.format=true -D "dfs.ha.namenodes.$NAMESERVICE=$ACTIVE_ID,$THIS_ID" \
        -D "dfs.namenode.name.dir.$NAMESERVICE.$THIS_ID=$INCOMING_IMAGES" \
        -D "dfs.namenode.edits.dir.$NAMESERVICE.$THIS_ID=$INCOMING_EDITS" -bootstrapStandby -nonInteractive
        code=$?; test "$code" = 6 || exit "$code"
        hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -rollEdits || exit
      done)
    shows: |-
      echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          test ! -e "$dir/incoming" || mv -n "$dir/incoming" "$(mktemp -d "$dir/unused-XXXXXX")" || exit
        done) &&
      hdfs namenode -D dfs.namenode.support.allow.format=true -D "dfs.ha.namenodes.$NAMESERVICE=$ACTIVE_ID,$THIS_ID" \
        -D "dfs.namenode.name.dir.$NAMESERVICE.$THIS_ID=$INCOMING_IMAGES" \
        -D "dfs.namenode.edits.dir.$NAMESERVICE.$THIS_ID=$INCOMING_EDITS" -bootstrapStandby -nonInteractive
    summary: hdfs namenode -bootstrapStandby -nonInteractive, into $INCOMING_IMAGES

note-needs-image:
  do: Find out whether an image has arrived, and set NEEDS_IMAGE to what this prints.
  on: standby
  run: {check: 'ls "$NAME_DIR"/incoming/current/fsimage_*.md5 > /dev/null 2>&1 && echo no || echo yes', notes: NEEDS_IMAGE}

# It is one step, so that writes do not fail on the way to another host. They go on while the image is copied.
save-image:
  do: Save a new image on $ACTIVE_ID. Writes fail until it has left safe mode.
  on: standby
  run:
    - use: active-is-active
    - use: active-is-ready
    - hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode enter
    - {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -saveNamespace', prints: Save namespace successful}
    - {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode leave', prints: Safe mode is OFF, always: true}

# `first` must show why the old contents are dispensable.
replace-name-dirs:
  do: Rename the old contents aside, rename the new ones into place, and start the NameNode.
  on: standby
  run:
    - {check: 'ls "$NAME_DIR"/incoming/current/fsimage_*.md5', checks: an image has arrived}
    - stopped: namenode
    - aside: NAME_DIRS
    - command: |-
        echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          test ! -e "$dir/incoming/current" || { test ! -e "$dir/current" && mv -n "$dir/incoming/current" "$dir/"; } || exit
          ls "$dir/current/VERSION" || exit
          rmdir "$dir/incoming" 2> /dev/null || true
        done)
      scope: for each dir of $NAME_DIRS
      summary: rename incoming/current into place
    - hdfs --daemon start namenode

stop-standby:
  do: Stop the NameNode, if it runs.
  on: standby
  run:
    - use: active-is-active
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
    - use: another-is-active
    - stop: zkfc
    - use: another-is-active
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode
    - use: safe-mode-is-off
    - hdfs --daemon start zkfc

fail-over:
  do: Hand the active role to $STANDBY_ID. The command is refused until its ZKFC has found it healthy.
  run:
    - use: standby-is-ready
    - {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$ACTIVE_ID" "$STANDBY_ID"', wait: true}

stop-zkfcs:
  - do: Stop the standbys' ZKFCs first, so that no failover begins.
    on: other-namenodes
    run: &stop-standby-zkfc
      - use: is-not-active
      - stop: zkfc
  - do: Stop the last ZKFC.
    on: active
    run: {stop: zkfc}

stop-zkfcs-if-automatic:
  - do: If failover is automatic, stop the standbys' ZKFCs first, so that no failover begins.
    on: other-namenodes
    if: {is: automatic-failover}
    only: failover is automatic
    run: *stop-standby-zkfc
  - do: If failover is automatic, stop the last ZKFC.
    on: active
    if: {is: automatic-failover}
    only: failover is automatic
    run: {stop: zkfc}

format-election:
  do: >-
    Create an empty election znode. This removes the lock and the record of the last active NameNode. If the tool hangs
    after "Recursively deleting", interrupt it and run it again.
  on: active
  run:
    - stopped: zkfc
    - hdfs zkfc -formatZK -force

start-zkfc:
  do: Start the ZKFC.
  on: namenodes
  run: hdfs --daemon start zkfc

start-zkfc-if-automatic:
  do: Start the ZKFC, if failover is automatic.
  on: namenodes
  if: {is: automatic-failover}
  only: failover is automatic
  run: hdfs --daemon start zkfc

refresh-datanodes:
  do: >-
    Make the DataNode read the new addresses, if it runs. If its release refuses that, restart it instead, and wait until
    it is live again before you go on to the next one.
  on: datanodes
  if: {is: datanode-running}
  only: it runs
  run: hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -refreshNamenodes "$THIS_DN_IPC"

install-new:
  do: >-
    Install $NEW_VERSION in a directory of its own, with the same configuration, and make `hdfs` run it. Do not change
    or remove the files of $OLD_VERSION: running daemons use them, and so does the way back.
  on: journalnodes
  manual: install-new
  done: hdfs version | grep -Fx "Hadoop $NEW_VERSION"

install-old:
  do: Make `hdfs` run $OLD_VERSION again, with the configuration that it had.
  on: all
  manual: install-old
  done: hdfs version | grep -Fx "Hadoop $OLD_VERSION"

# An upgrade takes days, so either NameNode may be active when a step is reached. With manual failover, -failover needs
# a fencing method, which such a cluster may lack.
upgrade-namenode:
  do: >-
    Hand the active role to $OTHER_ID if this NameNode has it, and restart it on the new release. It needs this option at
    every start until the upgrade is finalized, also from a service manager. Wait for its block reports.
  on: other-namenodes
  together: true
  run:
    - use: has-rollback-image
    - use: other-is-ready
    - &step-down
      command: |-
        if hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep ' active *$' &&
          ! hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -x active; then
          echo another NameNode is active
        elif pgrep -f '[-]Dproc_zkfc'; then
          hdfs haadmin -ns "$NAMESERVICE" -failover "$THIS_ID" "$OTHER_ID"
        else
          hdfs haadmin -ns "$NAMESERVICE" -transitionToStandby "$THIS_ID" &&
            hdfs haadmin -ns "$NAMESERVICE" -transitionToActive "$OTHER_ID"
        fi
      scope: if it is active
      summary: hand over to $OTHER_ID
      wait: true
    - use: another-is-active
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode -rollingUpgrade started
    - use: safe-mode-is-off
    - use: namenode-runs-new-release

downgrade-namenode:
  do: >-
    Unless this NameNode runs $OLD_VERSION, hand the active role to $OTHER_ID if it has it, and restart it on that
    release, without an option. Wait for its block reports.
  on: other-namenodes
  together: true
  if: |-
    if pgrep -f '[-]Dproc_namenode' > /dev/null; then
      curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion"
    fi | awk -F '"' -v old="$OLD_VERSION" '$4 == old {isOld = 1} END {if (!isOld) print "not " old; exit isOld}'
  only: it does not run $OLD_VERSION
  run:
    - use: other-is-ready
    - *step-down
    - use: another-is-active
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode
    - use: safe-mode-is-off
    - use: namenode-runs-old-release

restart-zkfc-of-standby:
  do: Restart the ZKFC, if it runs and its NameNode is not active.
  on: other-namenodes
  together: true
  if: |-
    pgrep -f '[-]Dproc_zkfc' > /dev/null &&
      hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -xE 'standby|observer'
  only: it is a standby with a ZKFC
  run:
    - use: is-not-active
    - stop: zkfc
    - hdfs --daemon start zkfc

restart-datanode:
  do: >-
    Restart the DataNode on the release that is now installed, if it runs another one. This kind of shutdown makes its
    writers wait for it. Go on only when it has registered with the NameNodes. On a privileged port, root must start it.
  on: datanodes
  together: true
  if: |-
    pgrep -f '[-]Dproc_datanode' > /dev/null; test $? != 1 && release=$(hdfs version | sed -n '1s/^Hadoop //p') &&
      ! curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" |
        grep -qF "hadoop-hdfs-$release.jar" && echo "not $release"
  only: it runs the other release
  run:
    - use: no-missing-blocks
    - command: hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -shutdownDatanode "$THIS_DN_IPC" upgrade
      done: pgrep -f '[-]Dproc_datanode'; test $? = 1
      wait: true
    - {check: 'pgrep -f ''[-]Dproc_datanode''; test $? = 1 && echo OK', prints: OK, wait: true, shown: true}
    - hdfs --daemon start datanode
    - use: datanode-is-registered

finalize:
  do: >-
    Finalize, but only after you have tested your applications, which can take days. Hadoop then gives up the rollback
    image and the deleted blocks, and no way back remains. It goes on only if no block is missing.
  on: active
  irreversible: true
  run:
    - use: no-missing-blocks
    - use: cluster-runs-one-release
    - command: hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade finalize
      prints: Rolling upgrade is finalized
      discards: true
      done: hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade query | grep -E 'no rolling upgrade|is finalized'

save-finalized-image:
  do: >-
    Hand the active role to $OTHER_ID if this NameNode has it, and save an image once it has read the finalization.
    Without one, it cannot restart if a file was truncated during the upgrade, and exits with "Mismatched block IDs or
    generation stamps".
  on: other-namenodes
  run:
    - use: other-is-ready
    - *step-down
    - use: another-is-active
    - use: safe-mode-is-off
    - {check: 'files=$(ls "$NAME_DIR/current") && ! echo "$files" | grep fsimage_rollback_', wait: true, shown: true}
    - hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode enter
    - {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -saveNamespace', prints: Save namespace successful}
    - {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode leave', prints: Safe mode is OFF, always: true}

release-kept-edits:
  do: Rename the segments that were kept for a rollback, so that a later upgrade does not take them for its own.
  on: journalnodes
  run:
    - {use: no-upgrade-in-progress, proves: dispensable}
    - aside: KEPT_EDITS

# The remaining steps are for rehearsals.
fail-back:
  - do: If failover is automatic, hand the active role back to $ACTIVE_ID.
    if: {is: automatic-failover}
    run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -failover "$STANDBY_ID" "$ACTIVE_ID"', wait: true}
  - do: If failover is manual, hand the active role back to $ACTIVE_ID in two steps.
    if: {is: manual-failover}
    run:
      - hdfs haadmin -ns "$NAMESERVICE" -transitionToStandby "$STANDBY_ID"
      - hdfs haadmin -ns "$NAMESERVICE" -transitionToActive "$ACTIVE_ID"

restart-without-option:
  do: Restart a standby as usual.
  on: standby
  run:
    - stop: namenode
    - *roll-edits
    - hdfs --daemon start namenode
    - use: safe-mode-is-off

# The replicas of a rehearsal's first file can all be on other DataNodes.
store-block:
  do: Write a file until this DataNode has a block.
  on: datanode
  run:
    command: |-
      find "$DATA_DIR/current/$BLOCK_POOL_ID" -name 'blk_*' | grep -q . || {
        echo block | hdfs dfs -put -f - "hdfs://$NAMESERVICE/runbook-block" &&
          find "$DATA_DIR/current/$BLOCK_POOL_ID" -name 'blk_*' | grep -q .; }
    wait: true
