# yaml-language-server: $schema=schema.json
drill: refused-by-acl
title: An ACL prevents the ZKFC from creating the lock
lesson: |
  The ACL of the election's parent znode is changed to deny creating children. The existing lock is unaffected, so
  nothing happens until the next failover. The other ZKFC then cannot create the lock, treats this as a fatal error, and
  exits. No NameNode becomes active. Test a failover after every change to these ACLs.
steps:
  - run: zkCli.sh setAcl /hadoop-ha/hdfs-cluster world:anyone:ra
  - name: blow
    at: 3s
    kill: active
  - name: opened
    after: {step: blow, plus: 10s}
    run: zkCli.sh setAcl /hadoop-ha/hdfs-cluster world:anyone:cdrwa
expect:
  - {ends: $standby-zkfc, after: blow, within: 6s}
  - {event: BecameActive, never: true, after: blow, for: 10s}
  - {state: {cluster: headless}, within: 2s, after: blow}
