title: Upgrade HDFS to another release without downtime
when: >-
  A healthy nameservice with JournalNodes is to run a newer release of Hadoop. Leave new features disabled until the end.
  ZooKeeper is not upgraded.
impact: >-
  Two graceful failovers, and one more after an unplanned one. With manual failover, each is a -transitionToStandby and a
  -transitionToActive. No other is possible while a single standby restarts or saves its image. A block with one
  replica is unavailable while its DataNode restarts. Deleted blocks keep their space until the upgrade is finalized.
limits: {writes: continue, promotions: 2}
wayBack: >-
  Until the finalization, `halab runbook rolling-upgrade --downgrade` returns to the old release and keeps every write.
  It also gives up an upgrade that is only prepared. If that is not possible, `halab runbook roll-back-upgrade` discards
  every write since `prepare`. The script's --check verifies at any time that a rollback is still possible.
toleratesFailover: true
choices: [NEW_VERSION]
preconditions:
  - use: only-one-nameservice
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: active-is-active
  - use: standby-is-standby
  - use: namenode-is-ready
  - use: namenode-runs-old-release
  - do: Check that NEW_VERSION is another release.
    checks: $NEW_VERSION is another release
    run: {confirm: 'test "$NEW_VERSION" != "$OLD_VERSION"'}
  - use: zkfc-runs-if-automatic
  - use: observers-are-listed
  - use: no-missing-blocks
  - use: datanodes-are-listed
  - use: no-upgrade-in-progress
  - do: >-
      Check that no directory has remains of an earlier upgrade. A directory named previous awaits -finalizeUpgrade.
      With an old fsimage_rollback file, Hadoop saves no new one, and a rollback would return to the old one's time.
    checks: no earlier upgrade has left a rollback image
    on: namenodes
    run:
      confirm: |-
        echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          files=$(ls "$dir" "$dir/current") && ! echo "$files" | grep -E '^(previous$|fsimage_rollback_)' || exit
        done)
  - do: >-
      Check that the NameNode does not tail in-progress edits. If it does, its rollback image can end inside a segment,
      and Hadoop cannot roll back to such an image. Set dfs.ha.tail-edits.in-progress to false until the upgrade is
      finalized; see `halab runbook rolling-restart`. Reads from observers then wait for the next roll, so first
      make their clients read from the active NameNode.
    checks: dfs.ha.tail-edits.in-progress is off
    on: namenodes
    fact: tails-finalized-segments
    run:
      confirm: |-
        curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/conf" | tr -d ' \n' |
          awk '/<.configuration>/ && tolower($0) !~ /dfs.ha.tail-edits.in-progress<.name><value>true</ {off = 1} END {exit !off}'
  - {use: room-for-image, on: namenodes}
  - {use: journal-takes-part, on: journalnodes}
backup:
  - {use: back-up-namenode, title: Back up the name directory and the configuration}
  - use: back-up-configuration
  - title: Prepare the upgrade, and wait until every NameNode has the rollback image
    do: >-
      Prepare the upgrade, and wait until a standby has saved the rollback image. A rollback returns to this moment.
    run:
      - use: standby-is-ready
      - hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade prepare
      - {check: 'hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade query', prints: Proceed with rolling upgrade, wait: true, shown: true}
  - do: Wait until this NameNode has the rollback image too.
    on: namenodes
    run: {check: 'ls "$NAME_DIR"/current/fsimage_rollback_*.md5', wait: true, shown: true}
  - {use: rollback-txid, together: true}
  - title: Keep the edits that a rollback needs, which Hadoop would purge after dfs.namenode.num.extra.edits.retained
    do: >-
      Keep the finalized segments, as hard links. A rollback needs the one after the rollback image, but Hadoop purges it
      like any other, and still says "Proceed with rolling upgrade".
    on: journalnodes
    run:
      - use: journal-takes-part
      - mkdir -p "$JOURNAL_DIR/kept-for-rollback"
      - command: |-
          for file in "$JOURNAL_DIR"/current/edits_[0-9]*; do
            test -e "$JOURNAL_DIR/kept-for-rollback/${file##*/}" || ln "$file" "$JOURNAL_DIR/kept-for-rollback/"
          done
        scope: for each finalized segment
        summary: make a hard link in $JOURNAL_DIR/kept-for-rollback
      - check: find "$JOURNAL_DIR/kept-for-rollback" -name "edits_$(printf %019d "$((10#$ROLLBACK_TXID + 1))")-*" | grep .
repair:
  - {use: install-new, title: 'Install $NEW_VERSION beside the old release, and restart the JournalNodes'}
  - {use: restart-journalnode, first: has-rollback-edits, together: true}
  - {use: journalnode-runs-new-release, together: true}
  - {use: install-new, on: other-namenodes, title: 'Install it on the NameNodes, and restart them, $ACTIVE_ID last'}
  - use: upgrade-namenode
  - use: restart-zkfc-of-standby
  - {use: restore-observers, together: true}
  - {use: install-new, on: active}
  - {use: upgrade-namenode, on: active}
  - {use: restart-zkfc-of-standby, on: active}
  - {use: install-new, on: datanodes, title: 'Install it on the DataNodes, and restart them'}
  - use: restart-datanode
  - {use: finalize, first: rollback-txid, title: 'Test your applications, which can take days, and then finalize'}
  - {use: save-finalized-image, on: active, title: 'Save an image on each NameNode, or it may not restart'}
  - use: save-finalized-image
  - use: release-kept-edits
standing:
  - use: upgrade-is-in-progress
  - use: has-rollback-image
  - use: has-rollback-edits
check:
  - use: no-upgrade-in-progress
  - use: journalnode-runs-new-release
  - use: namenode-runs-new-release
  - use: cluster-runs-one-release
  - use: one-is-active
  - use: zkfc-runs-if-automatic
afterwards: Start the NameNodes without -rollingUpgrade from now on.
rehearsal:
  about: >-
    It runs Apache's daemons. The old release stores snapshots, ACLs, extended attributes, quotas and open files, some
    before the rollback image and some after it. The namespace is compared on two NameNodes of the new release.
  upgrade: forward
  repairs: journalnode
  proof:
    - use: restart-without-option
