# The way back of rolling-upgrade: `halab runbook rolling-upgrade --downgrade`.
title: Downgrade, or give up an upgrade, and keep every write
when: >-
  A rolling upgrade is prepared and not finalized, a NameNode is active, and the data is intact. A daemon that was not
  upgraded is not restarted, so this also ends an upgrade right after `prepare`. If a layout version has changed, only
  `halab runbook roll-back-upgrade` leads back.
impact: >-
  Two graceful failovers, and one more after an unplanned one. With manual failover, each is a -transitionToStandby and a
  -transitionToActive. A block with
  one replica is unavailable while its DataNode restarts.
limits: {writes: continue, promotions: 2}
variables:
  STANDBY_ID: The ID of a NameNode that is neither active nor an observer, such as nn2. It may be down
toleratesFailover: true
choices: [OLD_VERSION]
preconditions:
  - use: only-one-nameservice
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: active-is-active
  - use: upgrade-is-in-progress
  - use: observers-are-listed
  - use: no-missing-blocks
  - use: datanodes-are-listed
  # During an upgrade, VERSION keeps the old layout. A segment begins with the layout that it was written in, a negative
  # 32-bit number that falls with each change.
  - do: >-
      Check that this NameNode has written no edits in a newer layout, which the old release could not read. If it has,
      follow `halab runbook roll-back-upgrade`.
    checks: the edits have the old layout
    on: namenodes
    run:
      confirm: |-
        old=$(sed -n 's/^layoutVersion=//p' "$EDITS_DIR/current/VERSION") && test "$old" -lt 0 &&
          segments=$(find "$EDITS_DIR/current" -name 'edits_[0-9]*') && newest=$(echo "$segments" | sort | tail -n 1) &&
          { test -z "$newest" || test "$(od -An -tu1 -j 3 -N 1 "$newest")" -ge "$((old + 256))"; }
  - do: >-
      Check that the DataNode has not converted its storage to a newer layout, which leaves a directory named previous.
      If it has, follow `halab runbook roll-back-upgrade`.
    checks: the DataNodes have the old layout
    on: datanodes
    run:
      confirm: |-
        ls "$DATA_DIR/current/VERSION" && converted=$(find "$DATA_DIR" -maxdepth 3 -name previous) &&
          ! echo "$converted" | grep .
backup:
  - {use: back-up-namenode, title: Back up the name directory of $ACTIVE_ID}
repair:
  - {use: install-old, on: journalnodes, title: 'Make the JournalNode hosts run $OLD_VERSION, and start a JournalNode that has exited'}
  - do: Start the JournalNode, if it has exited.
    on: journalnodes
    together: true
    run: hdfs --daemon status journalnode || hdfs --daemon start journalnode
  - {use: install-old, on: datanodes, title: 'Return the DataNodes to $OLD_VERSION, before the NameNodes'}
  - use: restart-datanode
  - {use: install-old, on: other-namenodes, title: 'Return the NameNodes, $ACTIVE_ID last'}
  - use: downgrade-namenode
  - use: restart-zkfc-of-standby
  - {use: restore-observers, together: true}
  - {use: install-old, on: active}
  - {use: downgrade-namenode, on: active}
  - {use: restart-zkfc-of-standby, on: active}
  - use: restart-journalnode
    title: Return the JournalNodes
    if: |-
      ! curl -fsS "${WEB_SCHEME:-http}://$THIS_JN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" |
        grep -qF "hadoop-hdfs-$OLD_VERSION.jar" && echo "not $OLD_VERSION"
    only: it does not run $OLD_VERSION
  - {use: finalize, title: 'Finalize, which ends the upgrade on the old release'}
  - {use: save-finalized-image, on: active, title: 'Save an image on each NameNode, or it may not restart'}
  - use: save-finalized-image
  - use: release-kept-edits
check:
  - use: no-upgrade-in-progress
  - use: journalnode-runs-old-release
  - use: namenode-runs-old-release
  - use: cluster-runs-one-release
  - use: one-is-active
  - use: zkfc-runs-if-automatic
rehearsal:
  about: >-
    It runs Apache's daemons through rolling-upgrade, but does not finalize. Files are created, overwritten, truncated
    and deleted after `prepare`. The namespace is then compared on two NameNodes of the old release.
  upgrade: down
  repairs: journalnode
  cause:
    - use: fail-back
  proof:
    - use: restart-without-option
