# yaml-language-server: $schema=schema.json
drill: bootstrap-halfway
title: bootstrapStandby is interrupted
lesson: |
  bootstrapStandby fails because the other NameNode is unreachable. The name directory stays empty, so the standby
  refuses to start from it. Once the network has recovered, follow `halab runbook rebuild-standby`. This drill has no
  workload: while clients write, bootstrapStandby can find that the shared edits end before the active's last
  transaction, and exit with code 6.
workload: none
config:
  # Fail sooner: the default is 45 retries of the connection timeout.
  hadoop: {ipc.client.connect.max.retries.on.timeouts: 2}
steps:
  - {at: 1s, kill: $standby}
  - {wait: 200ms}
  - {wipe: $standby}
  - name: cut
    net: {cut: {from: $standby-host, to: [$active-host, namenode]}}
  - run: {command: hdfs namenode -bootstrapStandby -force -nonInteractive, on: $standby-host, exit: [1, 2, 255]}
  - start: $standby
    fails: /format|storage|NameNode/i
  - {heal: cut}
  - run: {command: hdfs namenode -bootstrapStandby -force -nonInteractive, on: $standby-host}
  - name: back
    start: $standby
expect:
  - {state: {$standby: standby}, within: 10s, after: back}
  - {state: {cluster: settled}, within: 20s, after: back}
  - failovers: {atMost: 0}
