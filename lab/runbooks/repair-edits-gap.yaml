title: Get a standby past a gap in the edits
when: >-
  A standby exits with "There appears to be a gap in the edit log", and another NameNode is active. Do not restart the
  active NameNode: its memory may have the only copy of the missing edits. If no NameNode is active, this runbook does
  not apply. Then back up every name and journal directory, and search them for the missing segment.
impact: Writes fail while a new image is saved, and reads can stall.
limits: {writes: blocked, promotions: 0}
variables:
  STANDBY_ID: The ID of the NameNode that reports the gap, such as nn2
  BLOCK_POOL_ID: The blockpoolID of $ACTIVE_ID, which a precondition prints
choices: [STANDBY_ID]
preconditions:
  - use: active-is-active
  - use: active-rpc-is-right
  - {use: namenode-is-ready, on: active}
  - use: zkfc-runs-if-automatic
  - {use: room-for-image, on: namenodes}
  - use: active-block-pool
  - use: standby-has-no-other-namespace
  - use: active-has-every-edit
backup:
  - {use: back-up-namenode, title: Back up the name directory of $ACTIVE_ID}
repair:
  - {use: stop-standby, title: Stop $STANDBY_ID}
  - {use: suspend-failover, title: 'Save a new image, and fetch it'}
  - use: save-image
  - use: resume-failover
  - {use: fetch-image, first: active-is-active}
  - use: replace-name-dirs
    title: Swap the directories, and start $STANDBY_ID
    first: [standby-has-no-other-namespace, active-has-every-edit, incoming-has-namespace]
  - {use: restore-observers, on: standby}
check:
  - {use: namenode-is-ready, on: standby}
  - {use: zkfc-runs-if-automatic, on: standby}
afterwards: >-
  Repeat this for every other standby and observer: none can restart while its newest image is older than the gap.
  Find out what removed the segment, such as a cleanup job or a small dfs.namenode.num.extra.edits.retained.
rehearsal:
  about: While a standby is stopped, a segment that it has not read is deleted from every JournalNode.
  cause:
    - stop: $standby
    - {use: journal-takes-part, on: journalnodes}
    - do: Wait until any other standby has read the newest segment.
      on: other-namenodes
      if: echo "$THIS_ID" | grep -vFx "$STANDBY_ID"
      run:
        command: |-
          curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?qry=Hadoop:service=NameNode,name=NameNodeInfo" |
            grep -o 'LastAppliedOrWrittenTxId[^0-9]*[0-9]*' | tr -dc '0-9' |
            awk -v segment="$SEGMENT" '{sub(/.*-/, "", segment); ok = $1 >= segment + 0} END {exit !ok}'
        wait: true
    - dropSegment: journalnode
    - {use: journal-takes-part, on: good-journalnode}
    - {do: Start the standby., on: standby, run: hdfs --daemon start namenode || true}
    - {after: {log: gap in the edit log, limit: 3m}, wait: 0}
