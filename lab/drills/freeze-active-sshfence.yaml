# yaml-language-server: $schema=schema.json
drill: freeze-active-sshfence
title: The active NameNode freezes, and sshfence kills it
lesson: |
  This is what sshfence is for: the host answers, the NameNode on it does not. The other ZKFC asks it to step down and
  hears nothing, so it logs in to that host and kills what listens on the NameNode's port (fuser -k). Only then does
  its own NameNode become active. The old one can never wake up as a zombie (see zombie-wakes), and nobody starts it
  again: until somebody does, the cluster has no standby.
config:
  hadoop:
    dfs.ha.fencing.methods: sshfence
steps:
  - name: blow
    at: 2s
    pause: active
expect:
  - {event: RoleKilled, where: {target: $active}, within: 12s}
  - event: ActiveFenced
    role: $standby-zkfc
    where: {target: $active, method: /SshFenceByTcpPort/}
    within: 12s
  - {event: BecameActive, role: $standby, within: 14s}
  - {event: FencingFailed, never: true}
  - {state: {$standby: active, $active: down}, atEnd: true}
