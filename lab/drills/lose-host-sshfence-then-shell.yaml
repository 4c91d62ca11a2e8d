# yaml-language-server: $schema=schema.json
drill: lose-host-sshfence-then-shell
title: The active's host is lost, and shell fencing follows sshfence
lesson: |
  Fencing methods are tried in order until one succeeds. sshfence fails because the host is unreachable, which takes
  dfs.ha.fencing.ssh.connect-timeout (30 s by default). The shell script runs next. In production it would turn off the
  host's power or its switch port; here it only reports success.
config:
  hadoop:
    dfs.ha.fencing.methods: "sshfence\nshell(/bin/true)"
    dfs.ha.fencing.ssh.connect-timeout: 2000
steps:
  - name: blow
    at: 2s
    powerLoss: active-host
    for: 24s
expect:
  - event: ActiveFenced
    role: $standby-zkfc
    where: {target: $active, method: /Shell/}
    within: 20s
  - {event: BecameActive, role: $standby, within: 22s}
  - phase: {atLeast: 2s}
    of: fence
  - {event: FencingFailed, never: true}
