# yaml-language-server: $schema=../schema.json
drill: stale-keytab
title: A key is rotated, and the standby's keytab is forgotten
lesson: |
  Nothing fails at first. The daemons have tickets for the old key, which every keytab still holds, so the failover
  works too. But the KDC issues new tickets for the new key only, and the new active cannot decrypt them: each client
  with a fresh ticket gets "GSS initiate failed". Appending the key to the keytab repairs this without a restart. After a
  rotation, test every NameNode with a fresh ticket.
kerberos: true
steps:
  - name: rotation
    at: 2s
    staleKeytab: standby
  - name: crash
    kill: $active
  - after: {event: BecameActive, role: $standby}
    run: {command: hdfs dfs -mkdir /rejected, exit: 1, stderr: GSS initiate failed}
  - name: repair
    heal: rotation
  - run: hdfs dfs -mkdir /accepted
expect:
  - {event: BecameActive, role: $standby, within: 10s, after: crash}
  - {event: RoleStarted, role: $standby, never: true}
  - {state: {$standby: active}, within: 10s, after: repair}
