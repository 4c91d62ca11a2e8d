# yaml-language-server: $schema=../schema.json
drill: kdc-down
title: The active NameNode is killed while the KDC is down
lesson: |
  A failover works without the KDC only if every ticket that it needs has been issued. Here the standby tails edits over
  RPC, for which it has a ticket. Without dfs.ha.tail-edits.in-progress it reads them over HTTP, and aborts if it has no
  ticket for a JournalNode's web server yet. A restart always needs the KDC: the killed NameNode cannot log in and
  exits, so the cluster has no standby. Restore the KDC first, and restart nothing while it is down.
kerberos: true
config:
  # A JournalNode that first contacts its peers while the KDC is down loses its login.
  hadoop: {dfs.ha.tail-edits.in-progress: true, dfs.journalnode.enable.sync: false}
steps:
  - at: 2s
    kill: kdc
  - name: crash
    kill: active
  - name: restart
    after: {state: {$standby: active}}
    start: $active
    fails: /login/i
  - start: kdc
  - start: $active
expect:
  - {event: BecameActive, role: $standby, within: 10s, after: crash}
  - failovers: {atLeast: 1, atMost: 1}
  - outage: {atMost: 10s}
  - {state: {cluster: settled}, within: 60s, after: restart}
