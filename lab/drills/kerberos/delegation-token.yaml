# yaml-language-server: $schema=../schema.json
drill: delegation-token
title: A client with a delegation token writes across a failover
lesson: |
  The tasks of a job have no Kerberos ticket, only a token that the active NameNode issued. Issuing it is an edit, so
  the standby learns the token and its secret key from the journal. A standby refuses every token with a
  StandbyException, which sends the client to the next NameNode; once promoted, it accepts the token.
kerberos: true
workload: {hdfs: {credentials: token}}
steps:
  - name: crash
    at: 2s
    kill: active
expect:
  - {event: BecameActive, role: $standby, within: 10s, after: crash}
  - outage: {atMost: 10s}
  - {log: (auth:TOKEN), role: $standby, within: 15s, after: crash}
  - failed: {atMost: 0}
