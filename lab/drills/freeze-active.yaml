# yaml-language-server: $schema=schema.json
drill: freeze-active
title: The active NameNode freezes
lesson: |
  The process keeps its connections open but does not respond, as in a long garbage collection. No call fails, so each
  stage waits for a timeout. Its ZKFC waits for ha.health-monitor.rpc-timeout.ms (45 s by default), and then for a
  thread dump (dfs.ha.zkfc.nn.http.timeout.ms, 20 s). The other ZKFC's request to become standby times out after
  ha.failover-controller.graceful-fence.rpc-timeout.ms (5 s). With Apache's defaults, the failover takes about 70 s.
steps:
  - name: blow
    at: 2s
    pause: active
    for: 14s
expect:
  - event: HealthChanged
    role: $active-zkfc
    where: {to: SERVICE_NOT_RESPONDING}
    within: 7s
  - event: ActiveFenced
    role: $standby-zkfc
    where: {target: $active, method: /Shell/}
    within: 10s
  - {event: BecameActive, role: $standby, within: 12s}
  - phase: {atLeast: 2500ms, atMost: 7s}
    of: detect
  - phase: {atLeast: 900ms}
    of: fence
  - {event: SessionExpired, never: true}
  - {state: {$standby: active}, within: 20s}
