# yaml-language-server: $schema=schema.json
drill: freeze-active-sshfence
title: The active NameNode freezes, and sshfence kills it
lesson: |
  sshfence is designed for this case: the host responds, but its NameNode does not. The standby's ZKFC asks the NameNode
  to become standby and gets no reply. It then logs in to the host and kills the process that listens on the NameNode's
  port (fuser -k), and only then promotes its own NameNode. The old active cannot resume as it does in zombie-wakes. It
  is not restarted automatically, so the cluster has no standby until an operator starts it.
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
