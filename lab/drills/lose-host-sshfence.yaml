# yaml-language-server: $schema=schema.json
drill: lose-host-sshfence
title: The active's host is lost, and sshfence is the only fencing method
lesson: |
  sshfence logs in to the old active's host and kills the process that listens on its port. If the host itself is down,
  the login fails on every attempt. No NameNode becomes active until the host returns or an operator intervenes. This is
  by design, because two writing NameNodes would be worse. Configure a second fencing method to avoid this outage (see
  lose-host-sshfence-then-shell).
config:
  hadoop:
    dfs.ha.fencing.methods: sshfence
    dfs.ha.fencing.ssh.connect-timeout: 2000
steps:
  - name: blow
    at: 2s
    powerLoss: active-host
expect:
  - event: FencingFailed
    role: $standby-zkfc
    where: {target: $active}
    within: 20s
  - {event: BecameActive, never: true, for: 25s, because: sshfence cannot fence an unreachable host}
  - {state: {cluster: headless}, atEnd: true}
  - outage: {atLeast: 20s}
  - failovers: {atMost: 0}
