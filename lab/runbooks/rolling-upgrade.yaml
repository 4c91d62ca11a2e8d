title: Upgrade HDFS to another release without downtime
when: >-
  A healthy nameservice with JournalNodes is to run a newer release of Hadoop. Leave new features disabled until the end.
  If a step before the finalization fails, repair the cause and repeat the step, or follow
  `halab runbook roll-back-upgrade`. ZooKeeper is not upgraded.
impact: >-
  Two graceful failovers. No other is possible while a single standby restarts or saves its image. A block with one
  replica is unavailable while its DataNode restarts. Deleted blocks keep their space until the upgrade is finalized.
limits: {writes: continue, promotions: 2}
preconditions:
  - use: only-one-nameservice
  - use: only-one-journal
  - use: edits-are-on-journalnodes
  - use: three-journalnodes
  - use: active-is-active
  - use: standby-is-standby
  - use: namenode-is-ready
  - use: namenode-runs-old-release
  - use: zkfc-runs-if-automatic
  - use: observers-are-listed
  - use: no-missing-blocks
  - use: no-upgrade-in-progress
  - do: Check that no earlier upgrade with -upgrade is waiting to be finalized.
    on: namenodes
    run: {confirm: 'test ! -e "$NAME_DIR/previous"'}
  - do: >-
      Check that the NameNode does not tail in-progress edits. If it does, its rollback image can end inside a segment,
      and Hadoop cannot roll back to such an image. Set dfs.ha.tail-edits.in-progress to false until the upgrade is
      finalized; see `halab runbook rolling-restart`. Observers lag meanwhile, so their clients should read from the
      active NameNode.
    on: namenodes
    fact: tails-finalized-segments
    run: |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/conf" | tr -d ' \n' |
        awk '/<.configuration>/ && tolower($0) !~ /tail-edits.in-progress<.name><value>true</ {print "OK"; ok = 1} END {exit !ok}'
  - {use: room-for-image, on: namenodes}
  - {use: journal-takes-part, on: journalnodes}
backup:
  - use: back-up-namenode
  - use: back-up-configuration
  - do: >-
      Prepare the upgrade, and wait until a standby has saved the rollback image. A rollback returns to this moment.
    run:
      - hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade prepare
      - {command: 'hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade query', prints: Proceed with rolling upgrade, wait: true}
  - do: Wait until this NameNode has the rollback image too.
    on: namenodes
    run: {command: 'ls "$NAME_DIR"/current/fsimage_rollback_*.md5', wait: true}
repair:
  - do: >-
      Install $NEW_VERSION in a directory of its own, with the same configuration, and make `hdfs` run it. Do not change
      or remove the files of $OLD_VERSION: the daemons on this host use them until each is restarted, and so does a
      rollback.
    on: journalnodes
    manual: install-new
  - do: Restart the JournalNode on the new release. Go on to the next one only when it has rejoined.
    on: journalnodes
    run:
      - command: |-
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
      - command: |-
          txid=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits | awk '/txid/ {print $6}') &&
            sleep 0.2 && ls "$JOURNAL_DIR/current/edits_inprogress_$(printf %019d "$txid")"
        wait: true
      - &journalnode-is-new |-
        curl -fsS "${WEB_SCHEME:-http}://$THIS_JN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" | grep -oF "hadoop-hdfs-$NEW_VERSION.jar"
  - do: Install $NEW_VERSION in the same way, unless this host has it already.
    on: namenodes
    manual: install-new
  - use: upgrade-namenode
  - use: restart-zkfc-if-automatic
  - use: restore-observers
  - use: fail-over-either-way
  - {use: upgrade-namenode, on: active}
  - {use: restart-zkfc-if-automatic, on: active}
  - do: Install $NEW_VERSION in the same way, unless this host has it already.
    on: datanodes
    manual: install-new
  - do: >-
      Restart the DataNode on the new release, if it runs. This kind of shutdown makes its writers wait for it. Go on only
      when it has registered again. With rack awareness, you can take the DataNodes of one rack together.
    on: datanodes
    if: &datanode-runs pgrep -f '[-]Dproc_datanode'
    run:
      - |-
        address=$(hdfs getconf -confKey dfs.datanode.ipc.address) &&
          hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -shutdownDatanode "$(hostname):${address##*:}" upgrade
      - {command: 'pgrep -f ''[-]Dproc_datanode''; test $? = 1 && echo OK', prints: OK, wait: true}
      - hdfs --daemon start datanode
      - command: |-
          curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=Hadoop:service=DataNode,name=DataNodeInfo::BPServiceActorInfo" |
            grep -o RUNNING
        wait: true
      - &datanode-is-new |-
        curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" | grep -oF "hadoop-hdfs-$NEW_VERSION.jar"
  - use: namenode-is-ready
  - use: no-missing-blocks
  - do: >-
      Finalize the upgrade, but only after you have tested your applications, which can take days. Hadoop then gives up
      the rollback image and the deleted blocks, and $OLD_VERSION may no longer read the metadata.
    irreversible: true
    run: {command: 'hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade finalize', prints: Rolling upgrade is finalized}
  - {use: save-finalized-image, on: active}
  - use: fail-back-either-way
  - use: save-finalized-image
check:
  - use: no-upgrade-in-progress
  - do: Check that the JournalNode runs $NEW_VERSION.
    on: journalnodes
    run: *journalnode-is-new
  - do: Check that the NameNode runs $NEW_VERSION.
    on: namenodes
    run: |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion" |
        cut -d '"' -f 4 | grep -Fx "$NEW_VERSION"
  - do: Check that the DataNode runs $NEW_VERSION, if it runs.
    on: datanodes
    if: *datanode-runs
    run: *datanode-is-new
  - use: active-is-active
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
