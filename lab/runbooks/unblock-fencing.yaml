title: Complete a failover when fencing cannot succeed
when: >-
  No NameNode is active, and the standby's ZKFC logs "Unable to fence service by any configured method". This is typical
  of sshfence while the old active's host is down. The JournalNodes let only one NameNode write, so a fallback that
  always succeeds loses no edits. An old active that still runs could serve stale reads.
impact: >-
  Reads and writes fail until the stopped ZKFC's session has expired, if it held the lock, and the methods before the
  fallback have timed out.
limits: {writes: outage, promotions: 1}
variables:
  ACTIVE_ID: The ID of the NameNode that was active and has failed, such as nn1
choices: [ACTIVE_ID]
preconditions:
  - do: >-
      Check that the old active does not answer. That does not rule out a network partition, so also confirm on its
      console that the host or the process is down, or power it off.
    checks: $ACTIVE_ID does not answer
    on: standby
    fact: old-active-is-down
    run: &old-active-is-down |-
      ! answer=$(hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$ACTIVE_ID" 2>&1) &&
        echo "$answer" | grep -E 'ConnectException|NoRouteToHost|TimeoutException|UnknownHost'
  - use: standby-is-standby
  - use: is-not-active
  - {use: namenode-is-ready, on: other-namenodes}
  - {use: edits-are-on-journalnodes, on: standby}
  - do: >-
      Check that a majority of the JournalNodes answers. Without one, the standby would abort when it is promoted. An
      RPC port answers HTTP with a notice.
    checks: a majority of the JournalNodes answers
    on: standby
    fact: journal-has-majority
    run:
      confirm: &journal-has-majority |-
        echo "$SHARED_EDITS" | cut -d / -f 3 | tr ';' '\n' | sed -E '/:[0-9]+$/!s/$/:8485/' |
          while read -r node; do curl -s -m 5 -o /dev/null "http://$node" && echo 1 || echo -1; done |
          awk '{sum += $1} END {exit sum <= 0}'
backup:
  - {use: back-up-configuration, on: standby, title: Back up the configuration}
repair:
  - title: Make sure that $ACTIVE_ID is down, and add a fallback that always succeeds
    do: >-
      Add the fallback on a line of its own. If the key has suffixes in your files, change the one that applies to
      $ACTIVE_ID, because a ZKFC uses the methods of the NameNode that it fences.
    set:
      dfs.ha.fencing.methods: |-
        $FENCING_METHODS
        shell(/bin/true)
  - title: Restart the standbys' ZKFCs
    do: Restart the ZKFC, which reads the methods only when it starts.
    on: other-namenodes
    if: hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID" | grep -vx active
    only: it has not become active
    run:
      - {check: *old-active-is-down, checks: $ACTIVE_ID does not answer}
      - {confirm: *journal-has-majority, checks: a majority of the JournalNodes answers}
      - stop: zkfc
      - hdfs --daemon start zkfc
check:
  - use: one-is-active
  - {use: namenode-is-ready, on: other-namenodes}
afterwards: >-
  When the failed host is back, give it the new configuration, start its NameNode, and restart its ZKFC. Until then,
  there is one standby fewer.
rehearsal:
  about: The active NameNode is killed. The only fencing method is shell(/bin/false), which imitates a failing sshfence.
  start: {dfs.ha.fencing.methods: shell(/bin/false)}
  cause:
    - kill: $active
    - {after: {log: Unable to fence, limit: 3m}, wait: 0}
  proof:
    - do: Bring the failed NameNode back.
      on: active
      run:
        - hdfs --daemon stop zkfc
        - hdfs --daemon start namenode
        - hdfs --daemon start zkfc
    - {use: namenode-is-ready, on: active}
