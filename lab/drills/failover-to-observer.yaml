# yaml-language-server: $schema=schema.json
drill: failover-to-observer
title: A graceful failover to an observer is refused
lesson: |
  An observer serves reads, and its ZKFC does not take part in the election. It cannot become active directly, so a
  failover to it is refused. Transition it to standby first.
topology: {nameNodes: 3}
steps:
  - name: made
    at: 1s
    run: {command: hdfs haadmin -transitionToObserver --forcemanual $standby, stdin: "y\n", exit: [0, 255]}
  - name: asked
    after: {step: made, plus: 2s}
    run: {command: hdfs haadmin -failover $active $standby, exit: 255}
expect:
  - {event: HaStateChanged, role: $standby, where: {to: OBSERVER}, within: 3s, after: made}
  - failovers: {atMost: 0}
  - outage: {atMost: 1500ms}
