# Checks that several runbooks have. `use: NAME` inserts one as a step, or among the commands of a step.
# A check passes only on positive evidence: a failed command, a missing path or an empty answer fails it.

active-is-active:
  do: Check that $ACTIVE_ID is active.
  checks: $ACTIVE_ID is active
  fact: active-is-active
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"', prints: active}

active-rpc-is-right:
  do: Check that ACTIVE_RPC is the address of $ACTIVE_ID.
  byHand: true
  run: hdfs getconf -confKey "dfs.namenode.rpc-address.$NAMESERVICE.$ACTIVE_ID" | grep -Fx "$ACTIVE_RPC"

active-is-ready:
  do: Check that $ACTIVE_ID is not in safe mode.
  checks: $ACTIVE_ID accepts writes
  run: {command: 'hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -safemode get', prints: Safe mode is OFF}

standby-is-standby:
  do: Check that $STANDBY_ID is a standby. An observer cannot take over.
  checks: $STANDBY_ID is a standby
  fact: standby-is-standby
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$STANDBY_ID"', prints: standby}

standby-is-ready:
  do: Check that $STANDBY_ID has its block reports.
  checks: $STANDBY_ID has its block reports
  run: {command: 'hdfs dfsadmin -fs "hdfs://$STANDBY_RPC" -safemode get', prints: Safe mode is OFF, wait: true, shown: true}

other-is-ready:
  do: Check that $OTHER_ID has its block reports.
  checks: $OTHER_ID has its block reports
  run: {command: 'hdfs dfsadmin -fs "hdfs://$OTHER_RPC" -safemode get', prints: Safe mode is OFF, wait: true, shown: true}

one-is-active:
  do: Wait until a NameNode is active.
  checks: a NameNode is active
  run:
    command: hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep ' active *$'
    wait: true
    shown: true

standby-is-active:
  do: Check that $STANDBY_ID is now active.
  checks: $STANDBY_ID is active
  run: {command: 'hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$STANDBY_ID"', prints: active, wait: true}

is-not-active:
  do: Check that this NameNode has no process, or says that it is not active.
  checks: the NameNode is not active
  on: other-namenodes
  fact: is-not-active
  run: &is-not-active |-
    pgrep -f '[-]Dproc_namenode'; test $? = 1 ||
      hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -xE 'standby|observer'

another-is-active:
  do: Check that a NameNode other than this one is active.
  checks: another NameNode is active
  on: namenodes
  run:
    - *is-not-active
    - {command: 'hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep '' active *$''', wait: true}

safe-mode-is-off:
  do: Wait until the NameNode has its block reports.
  checks: the NameNode has its block reports
  on: namenodes
  run: &safe-mode-is-off {command: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode get', prints: Safe mode is OFF, wait: true, shown: true}

namenode-is-ready:
  do: Wait until the NameNode is healthy and has its block reports.
  checks: the NameNode is healthy
  on: namenodes
  fact: namenode-is-ready
  run:
    - *safe-mode-is-off
    - hdfs haadmin -ns "$NAMESERVICE" -checkHealth "$THIS_ID"

no-missing-blocks:
  do: &no-missing-blocks >-
    Check that no block is missing. A restarted NameNode stays in safe mode if more are missing than
    dfs.namenode.safemode.threshold-pct allows, by default one in a thousand. To accept fewer than that, specify
    MISSING_BLOCKS.
  checks: no block is missing
  fact: no-missing-blocks
  run: &count-missing-blocks
    confirm: |-
      hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -report -dead |
        awk -v accepted="${MISSING_BLOCKS:-0}" '/Missing block/ {print; seen = 1; if ($(NF) !~ /^[0-9]+$/ || $(NF) > accepted + 0) missing = 1}
          END {exit missing || !seen}'

no-missing-blocks-unless-all-standby:
  do: *no-missing-blocks
  checks: no block is missing
  fact: no-missing-blocks
  if: |-
    { hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState || echo unknown; } | grep -vE ' (standby|observer) *$'
  run: *count-missing-blocks

datanodes-are-listed:
  do: Check that DATANODE_HOSTS has at least as many hosts as there are live DataNodes. A missing one would be skipped.
  checks: no DataNode is left out
  if: hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep ' active *$'
  run:
    confirm: |-
      live=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -report -live | sed -n 's/^Live datanodes (\([0-9]*\)).*/\1/p') &&
        echo "live DataNodes: $live" && test "$live" -le "$(echo "$DATANODE_HOSTS" | tr , '\n' | wc -l)"

datanode-is-registered:
  do: Wait until the DataNode has registered with every NameNode that answers.
  checks: the DataNode has registered
  on: datanodes
  run:
    command: |-
      wanted=$(hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep -cE ' (active|standby|observer) *$') &&
        curl -fsS "${WEB_SCHEME:-http}://$THIS_DN_HTTP/jmx?get=Hadoop:service=DataNode,name=DataNodeInfo::BPServiceActorInfo" |
        grep -o 'ActorState[^A-Z]*[A-Z_]*' | awk -v wanted="$wanted" '{print} /RUNNING/ {running++} END {exit running < wanted + 0}'
    wait: true
    shown: true

zkfc-runs:
  do: Check that the ZKFC runs.
  checks: the ZKFC runs
  on: namenodes
  fact: zkfc-runs
  run: hdfs --daemon status zkfc

zkfc-runs-if-automatic:
  do: Check that the ZKFC runs, if failover is automatic.
  checks: the ZKFC runs
  on: namenodes
  fact: zkfc-runs
  if: {is: automatic-failover}
  run: hdfs --daemon status zkfc

observers-are-listed:
  do: Check that an observer is in OBSERVER_IDS. It restarts as a standby, which can be elected.
  checks: the observers are known
  on: namenodes
  fact: observers-are-listed
  if: |-
    pgrep -f '[-]Dproc_namenode' > /dev/null; test $? != 1 &&
      { hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" || echo unknown; } | grep -vxE 'active|standby'
  run: echo "$OBSERVER_IDS" | tr , '\n' | grep -Fx "$THIS_ID"

edits-are-on-journalnodes:
  do: >-
    Check that SHARED_EDITS is the configured value, and that it names JournalNodes. If it is a directory, stop here:
    nothing but fencing keeps a second writer out of a directory, and this runbook could lose edits.
  checks: the edits are on JournalNodes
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
  checks: there are at least three JournalNodes
  fact: three-journalnodes
  run: echo "$SHARED_EDITS" | grep ';.*;'

journal-takes-part:
  do: Roll the edit log, and check that this JournalNode has the new segment. A JournalNode rejoins only at a roll.
  checks: the JournalNode takes edits
  on: journalnode
  fact: journal-takes-part
  run:
    command: |-
      txid=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits | awk '/txid/ {print $6}') && test -n "$txid" &&
        sleep 0.2 && ls "$JOURNAL_DIR/current/edits_inprogress_$(printf %019d "$txid")"
    wait: true
    shown: true

# The active NameNode lists each JournalNode with the last edit that it acknowledged. This one counts as one of those
# that are current if it has the new segment, so its address need not be recognized.
others-are-majority:
  do: >-
    Roll the edit log, and check that the active NameNode writes to a majority without this JournalNode. Otherwise it
    would abort.
  checks: the other JournalNodes are a majority
  on: journalnodes
  run:
    command: |-
      txid=$(hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollEdits | awk '/txid/ {print $6}') && test -n "$txid" &&
        sleep 0.2 && own=$(find "$JOURNAL_DIR/current" -name "edits_*$(printf %019d "$txid")*" 2> /dev/null | wc -l) &&
        echo "$ALL_NN_HTTP" | tr , '\n' | while read -r address; do
          curl -fsS -m 10 "${WEB_SCHEME:-http}://$address/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::NameJournalStatus"
        done | grep -o 'Writing segment[^"]*' | head -n 1 | tr , '\n' | awk -v txid="$txid" -v own="$own" '
          {print; sub(/.*Written txid /, ""); if ($1 + 0 >= txid + 0 && !/re-sync/) current++}
          END {exit current - (own != 0) <= NR / 2}'
    wait: true
    proves: quorum

# The steps that stop, copy and roll handle one journal. Another nameservice can lose its quorum during them.
only-one-journal:
  do: >-
    Check that the JournalNode serves no other nameservice, beside this journal or in a directory of its own. Its stop
    could make that one's active NameNode abort. Skip a host that is lost.
  checks: the JournalNodes serve one nameservice
  on: journalnodes
  fact: only-one-journal
  run:
    - confirm: |-
        parent=$(dirname "$JOURNAL_DIR") && ! LC_ALL=C grep -l JOURNAL_NODE "$parent"/*/current/VERSION 2>&1 |
          grep -vE 'No such file|Input/output error' | grep -vFx "${JOURNAL_DIR%/}/current/VERSION"
    - &no-directory-per-nameservice
      confirm: |-
        services=$(hdfs getconf -confKey dfs.nameservices) && echo "$services" | tr -s ', ' '\n' | (while read -r id; do
          test "$services" = "$id" || hdfs getconf -confKey "dfs.journalnode.edits.dir.$id" 2>&1 | grep 'is missing' || exit
        done)

other-journals-take-edits:
  do: >-
    If the JournalNode serves other nameservices, roll their edit logs, and check that it has the new segments. Their
    active NameNodes could otherwise abort when the next JournalNode restarts. Each journal must have its nameservice's name.
  checks: other nameservices keep their quorum
  on: journalnodes
  run:
    - *no-directory-per-nameservice
    - confirm: |-
        services=$(hdfs getconf -confKey dfs.nameservices) && parent=$(dirname "$JOURNAL_DIR") &&
          grep -ls JOURNAL_NODE "$parent"/*/current/VERSION | sed 's|/current/VERSION$||; s|.*/||' | (while read -r id; do
            test "$parent/$id" = "${JOURNAL_DIR%/}" || { echo "$SHARED_EDITS" | grep ';.*;' &&
              echo "$services" | tr -s ', ' '\n' | grep -Fx "$id" &&
              provider=org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider &&
              txid=$(hdfs dfsadmin -D "dfs.client.failover.proxy.provider.$id=$provider" -fs "hdfs://$id" -rollEdits |
                awk '/txid/ {print $6}') && test -n "$txid" &&
              sleep 0.2 && ls "$parent/$id/current/edits_inprogress_$(printf %019d "$txid")"; } || exit
          done)
      wait: true

# An RPC port answers HTTP with a notice.
journalnodes-answer:
  do: Wait until every JournalNode answers.
  checks: every JournalNode answers
  run:
    confirm: |-
      echo "$SHARED_EDITS" | cut -d / -f 3 | tr ';' '\n' | sed -E '/:[0-9]+$/!s/$/:8485/' |
        (while read -r node; do curl -sS -m 10 -o /dev/null "http://$node" || exit; done)
    wait: true
    shown: true

source-is-another-journalnode:
  do: Check that the source of the copy is another JournalNode.
  checks: $GOOD_JN_HOST is not the affected host
  run: {confirm: 'test "$GOOD_JN_HOST" != "$JN_HOST"'}

room-for-image:
  do: Check that one more image leaves dfs.namenode.resource.du.reserved free.
  checks: there is room for an image
  on: active
  run: {room: image}

name-dirs-are-listed:
  do: >-
    Check that NAME_DIRS has exactly the configured directories, as plain paths. The rollback changes all, but only
    the listed ones are copied.
  byHand: true
  on: active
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

active-block-pool:
  do: Print the block pool of the active NameNode, and set BLOCK_POOL_ID to it.
  on: active
  run: {command: 'sed -n ''s/^blockpoolID=//p'' "$NAME_DIR/current/VERSION"', notes: BLOCK_POOL_ID}

# A directory may be lost, and its VERSION file empty. Any other error of grep fails the check.
standby-has-no-other-namespace:
  do: >-
    Check that no directory here has another namespace. If one has, stop here, because one of the NameNodes was
    formatted and this may be the only copy of your files. See `halab runbook restore-formatted-namenode`.
  checks: $STANDBY_ID has no other namespace
  on: standby
  run:
    confirm: |-
      echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
        found=$(LC_ALL=C grep -a blockpoolID= "$dir/current/VERSION" 2>&1)
        echo "$dir: $found" && echo "$dir" | grep -q '^/' &&
          echo "$found" | grep -qxE -e "blockpoolID=$BLOCK_POOL_ID" -e '(.*No such file.*)?' || exit
      done)
    proves: dispensable

# The roll also shows that the NameNode is active, and can commit edits.
active-has-every-edit:
  do: >-
    Roll the edit log, and check that no image or segment here has later transactions of the same namespace. If one has,
    stop here: $ACTIVE_ID runs on outdated metadata, and will have the newer blocks deleted unless it is in safe mode.
  checks: $ACTIVE_ID serves, and is not behind this NameNode
  on: standby
  run:
    confirm: |-
      txid=$(hdfs dfsadmin -fs "hdfs://$ACTIVE_RPC" -rollEdits | awk '/txid/ {print $6}') && test -n "$txid" &&
        echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
          echo "$dir" | grep -q '^/' || exit
          grep -qsFx "blockpoolID=$BLOCK_POOL_ID" "$dir/current/VERSION" || continue
          files=$(ls "$dir/current") && echo "$files" | awk -F '[_-]' -v last="$txid" '
            /^(fsimage|edits|edits_inprogress)_[0-9-]+$/ && $(NF) + 0 > last + 0 {print; newer = 1} END {exit newer}' || exit
        done)
    proves: dispensable

incoming-has-namespace:
  do: Check that the image which has arrived is of the block pool that is to be kept.
  checks: the new image has the right namespace
  on: standby
  run: {command: 'grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/incoming/current/VERSION"', proves: dispensable}

incoming-is-rolled-back:
  do: Check that the image which has arrived is the rollback image, and that $ACTIVE_ID has not begun to serve it.
  checks: $ACTIVE_ID has rolled back
  on: other-namenodes
  run:
    command: |-
      txid=$(printf %019d "$((10#$ROLLBACK_TXID))") && ls "$NAME_DIR/incoming/current/fsimage_$txid.md5" &&
        hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID"
    prints: standby
    proves: dispensable

# `-format -clusterId ID` keeps the clusterID, and nameservices share it. Only blockpoolID and namespaceID identify a
# namespace. A DataNode also creates a pool for a formatted NameNode, so only the blocks show which one has the data.
active-has-namespace:
  - do: >-
      List the block pools that hold blocks here, and set BLOCK_POOL_ID to this nameservice's. Then print the pool's
      other IDs, and set NAMESPACE_ID and CLUSTER_ID. If this DataNode has no blocks, use another one.
    on: datanode
    run:
      - {command: 'find "$DATA_DIR/current" -name ''blk_*'' | grep -o ''BP-[^/]*'' | sort -u', notes: BLOCK_POOL_ID}
      - {command: 'sed -n ''s/^namespaceID=//p'' "$DATA_DIR/current/$BLOCK_POOL_ID/current/VERSION"', notes: NAMESPACE_ID}
      - {command: 'sed -n ''s/^clusterID=//p'' "$DATA_DIR/current/VERSION"', notes: CLUSTER_ID}
  - do: >-
      Check that this NameNode has those IDs. If it has not, it was formatted, and copying from it would lose every
      file. The clusterID alone proves nothing, because -format -clusterId keeps it.
    checks: $ACTIVE_ID has the namespace of the DataNodes' blocks
    on: active
    run:
      - grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"
      - grep -Fx "namespaceID=$NAMESPACE_ID" "$NAME_DIR/current/VERSION"
      - grep -Fx "clusterID=$CLUSTER_ID" "$NAME_DIR/current/VERSION"

standby-has-no-blocks:
  - do: Print the block pool of the namespace that will be replaced, and set FORMATTED_POOL_ID to it.
    on: standby
    run:
      - {command: 'sed -n ''s/^blockpoolID=//p'' "$NAME_DIR/current/VERSION"', notes: FORMATTED_POOL_ID}
      - grep -Fx "blockpoolID=$FORMATTED_POOL_ID" "$NAME_DIR/current/VERSION"
  - do: >-
      Check that this pool holds no blocks. If it holds any, stop here: $STANDBY_ID may have the only copy of a namespace
      with files. In a large cluster, a few DataNodes that have been in service for long are enough.
    checks: the namespace of $STANDBY_ID has no blocks
    on: datanodes
    run:
      - ls "$DATA_DIR/current/VERSION"
      - confirm: |-
          blocks=$(find "$DATA_DIR/current" -name 'BP-*' ! -name "$FORMATTED_POOL_ID" -prune -o -name 'blk_*' -print) &&
            ! echo "$blocks" | grep -m 3 .

standby-has-namespace:
  do: Check that the NameNode has the old block pool again.
  checks: $STANDBY_ID has the old namespace
  on: standby
  run: grep -Fx "blockpoolID=$BLOCK_POOL_ID" "$NAME_DIR/current/VERSION"

only-one-nameservice:
  do: >-
    Check that the cluster has no other nameservice. In a federation, each one must be prepared, finalized or rolled back
    together with the DataNodes that they share, which this runbook does not do.
  checks: there is one nameservice
  fact: only-one-nameservice
  run: |-
    for key in dfs.internal.nameservices dfs.nameservices; do
      hdfs getconf -confKey "$key" 2> /dev/null | grep . && break
    done | grep -Fx "$NAMESERVICE"

no-upgrade-in-progress:
  do: Check that no rolling upgrade is in progress.
  checks: no upgrade is in progress
  run: hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade query | grep -E 'no rolling upgrade|is finalized'

upgrade-is-in-progress:
  do: Check that the upgrade is prepared and not finalized.
  checks: the upgrade is not finalized
  run: {command: 'hdfs dfsadmin -fs "hdfs://$NAMESERVICE" -rollingUpgrade query', prints: <NOT FINALIZED>}

has-rollback-image:
  do: >-
    Check that this NameNode has a rollback image. If one has none, no rollback is possible: the upgrade was finalized or
    never prepared, or the NameNode was rebuilt. An image that another NameNode still has may then be stale.
  checks: the rollback image exists
  on: namenodes
  run: ls "$NAME_DIR"/current/fsimage_rollback_*.md5

rollback-txid:
  do: Print the last transaction of the rollback image, and set ROLLBACK_TXID to it.
  on: active
  run:
    command: find "$NAME_DIR/current" -name 'fsimage_rollback_*.md5' | sort | tail -n 1 | sed -E 's|.*_0*([0-9]+)[.]md5|\1|'
    notes: ROLLBACK_TXID

has-rollback-edits:
  do: >-
    Check that a segment begins right after the rollback image, in the journal or among those that rolling-upgrade has
    kept. Otherwise a rollback fails, because Hadoop needs that segment and discards only whole ones. If another
    JournalNode has it, copy it into kept-for-rollback here.
  checks: the edits that a rollback needs exist
  on: journalnodes
  run: |-
    first=$(printf %019d "$((10#$ROLLBACK_TXID + 1))") &&
      find "$JOURNAL_DIR/current" "$JOURNAL_DIR/kept-for-rollback" -size +0 \
        '(' -name "edits_$first-*[0-9]" -o -name "edits_inprogress_$first" ')' 2> /dev/null | grep .

namenode-runs-old-release:
  do: Check that the NameNode runs $OLD_VERSION.
  checks: the NameNode runs $OLD_VERSION
  on: namenodes
  run: |-
    curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion" |
      cut -d '"' -f 4 | grep -Fx "$OLD_VERSION"

namenode-runs-new-release:
  do: Check that the NameNode runs $NEW_VERSION.
  checks: the NameNode runs $NEW_VERSION
  on: namenodes
  run: |-
    curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion" |
      cut -d '"' -f 4 | grep -Fx "$NEW_VERSION"

journalnode-runs-old-release:
  do: Check that the JournalNode runs $OLD_VERSION.
  checks: the JournalNode runs $OLD_VERSION
  on: journalnodes
  run:
    command: |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_JN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" |
        grep -oF "hadoop-hdfs-$OLD_VERSION.jar"
    wait: true

journalnode-runs-new-release:
  do: Check that the JournalNode runs $NEW_VERSION.
  checks: the JournalNode runs $NEW_VERSION
  on: journalnodes
  run: |-
    curl -fsS "${WEB_SCHEME:-http}://$THIS_JN_HTTP/jmx?get=java.lang:type=Runtime::ClassPath" |
      grep -oF "hadoop-hdfs-$NEW_VERSION.jar"

# A DataNode that was down at its step is caught here, if it has come back on the other release.
cluster-runs-one-release:
  do: >-
    Check that every NameNode and every live DataNode runs the release that is installed here. Restart a DataNode that
    was skipped or has been added on that release.
  checks: all NameNodes and live DataNodes run the same release
  on: active
  run:
    command: |-
      release=$(hdfs version | sed -n '1s/^Hadoop //p') && echo "$ALL_NN_HTTP" | tr , '\n' | (while read -r address; do
        bean="${WEB_SCHEME:-http}://$address/jmx?get=Hadoop:service=NameNode,name=NameNodeInfo"
        own=$(curl -fsS "$bean::SoftwareVersion" | grep '"SoftwareVersion"' | cut -d '"' -f 4)
        others=$(curl -fsS "$bean::DistinctVersions" | grep '"key"' | cut -d '"' -f 4)
        echo "$address runs $own, and its DataNodes $others"
        test -n "$release" && test "$own $others" = "$release $release" || exit
      done)
    wait: true
