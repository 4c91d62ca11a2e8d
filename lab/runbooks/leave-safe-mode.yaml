title: Leave manual or low-space safe mode
when: >-
  A NameNode rejects writes because safe mode was entered manually and the maintenance is over, or because its disk was
  nearly full and now has space. This is not for a NameNode that waits for block reports: it would then treat the
  unreported blocks as missing. Nor is it for one that restore-formatted-journal has left in safe mode.
impact: None.
limits: {writes: continue, promotions: 0}
choices: [AFFECTED_ID]
hostChecks:
  namenode: |-
    curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?qry=Hadoop:service=NameNode,name=NameNodeInfo" |
      grep -oE 'turned on manually|Resources are low'
preconditions:
  - do: >-
      Check the reason for safe mode, and that the NameNode has its block reports. Either reason hides that it still
      waits for them. If it does, stop here, and start the missing DataNodes.
    checks: safe mode is manual or for lack of space, and no block report is awaited
    on: namenode
    fact: safe-mode-is-manual
    run: &has-block-reports |-
      curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?qry=Hadoop:service=NameNode,name=StartupProgress" |
        grep -E '"SafeModePercentComplete" : 1([.]0)?,?$'
  - do: Check that the volumes have more free space than dfs.namenode.resource.du.reserved, by default 100 MB.
    checks: the volumes have space
    on: namenode
    run:
      confirm: |-
        reserved=$(hdfs getconf -confKey dfs.namenode.resource.du.reserved) && df -Pk "$NAME_DIR" "$EDITS_DIR" |
          awk -v reserved="$reserved" 'BEGIN {unit = index("kmgt", tolower(substr(reserved, length(reserved))))}
            NR > 1 && $4 * 1024 <= reserved * 1024 ^ unit {low = 1} END {exit low || NR < 2}'
  # A standby sets aside the replicas that it cannot explain, and an active NameNode schedules their deletion.
  - do: >-
      Unless another NameNode is active, check that this one is, and that it has no block to delete. Otherwise safe mode
      may be all that protects newer blocks from a restored or outdated namespace.
    checks: safe mode does not protect blocks from an outdated namespace
    on: namenode
    if: |-
      state=$(hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$THIS_ID")
      if test "$state" = active; then
        curl -fsS "${WEB_SCHEME:-http}://$THIS_HTTP/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState" |
          awk '/"PendingDeletionBlocks"/ {none = $3 + 0 == 0} END {if (!none) print "blocks wait for their deletion"; exit none}'
      else
        ! hdfs haadmin -ns "$NAMESERVICE" -getAllServiceState | grep ' active *$' > /dev/null && echo 'no NameNode is active'
      fi
    run: {consent: NAMESPACE_IS_CURRENT}
repair:
  - title: Leave safe mode on that NameNode only
    do: Leave safe mode. Without -fs, the command would also end the other NameNodes' wait for block reports.
    on: namenode
    run:
      - {check: *has-block-reports, checks: no block report is awaited}
      - command: hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode leave
        done: hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode get | grep 'Safe mode is OFF'
check:
  - {use: namenode-is-ready, on: namenode}
rehearsal:
  about: Safe mode is entered manually on the active NameNode. A full disk is not rehearsed.
  cause:
    - {do: Enter safe mode., on: namenode, run: 'hdfs dfsadmin -fs "hdfs://$THIS_RPC" -safemode enter'}
