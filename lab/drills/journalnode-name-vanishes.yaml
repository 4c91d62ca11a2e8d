# yaml-language-server: $schema=schema.json
drill: journalnode-name-vanishes
title: A JournalNode's DNS name disappears with its pod
lesson: |
  On Kubernetes the DNS name of a pod disappears with the pod. Here this happens to one of three JournalNodes. The
  active still has a quorum, so nothing happens until it is lost too. The standby resolves every JournalNode's name as
  it becomes active, and exits with `Unable to construct journal` although two JournalNodes are healthy (HDFS-4957). No
  NameNode can start until the name is back. Give each JournalNode a name that outlives its pod, such as a Service of
  its own.
steps:
  - {at: 1s, kill: jn3}
  - name: vanished
    net: {unresolve: jn3}
  - {wait: 2s}
  - name: fault
    kill: $active
  - name: back
    after: {event: RoleStopped, role: $standby, plus: 1s}
    heal: vanished
  - start: [jn3, $active, $standby]
expect:
  - {state: {$active: active}, always: true, after: vanished, for: 1500ms}
  - {ends: $standby, code: 1, reason: Unable to construct journal, within: 15s, after: fault}
  - {state: {cluster: settled}, within: 30s, after: back}
