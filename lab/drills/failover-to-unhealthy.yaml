# yaml-language-server: $schema=schema.json
drill: failover-to-unhealthy
title: A graceful failover to an unhealthy NameNode is refused
lesson: |
  The target's ZKFC knows that its NameNode is unhealthy and refuses the failover before it begins. The active NameNode
  stays active, and clients are not interrupted.
steps:
  - {at: 2s, kill: $standby}
  - name: asked
    after: {event: HealthChanged, role: $standby-zkfc, plus: 500ms}
    run: {command: hdfs haadmin -failover $active $standby, exit: 255}
expect:
  - {event: BecameStandby, role: $active, never: true}
  - {state: {$active: active}, always: true, for: 4s, after: asked}
  - outage: {atMost: 1500ms}
  - failovers: {atMost: 0}
