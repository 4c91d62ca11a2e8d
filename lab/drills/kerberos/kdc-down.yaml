# yaml-language-server: $schema=../schema.json
drill: kdc-down
title: The active NameNode is killed while the KDC is down
lesson: |
  The daemons' RPC connections keep working without the KDC, so nothing fails at first. But the standby reads the last
  edits over HTTP during its promotion, each such read needs a new ticket, and so it aborts. Only before Hadoop 3.4 does
  dfs.ha.tail-edits.in-progress make it use RPC instead. A restart needs the KDC too: the killed NameNode cannot log in
  and exits. HDFS is down until the KDC is back. Restore the KDC first, and restart nothing while it is down.
kerberos: true
config:
  # A JournalNode that first contacts its peers while the KDC is down loses its login.
  hadoop: {dfs.journalnode.enable.sync: false}
steps:
  - at: 2s
    kill: kdc
  - name: crash
    kill: active
  - after: {state: {$standby: down}}
    start: $active
    fails: /login/i
  - name: repair
    start: kdc
  - start: [$active, $standby]
expect:
  - {log: Error while authenticating with endpoint, role: $standby, within: 30s, after: crash}
  - {ends: $standby, within: 30s, after: crash}
  - {event: BecameActive, within: 60s, after: repair}
  - {state: {cluster: settled}, within: 60s, after: repair}
