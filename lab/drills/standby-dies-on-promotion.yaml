# yaml-language-server: $schema=schema.json
drill: standby-dies-on-promotion
title: The standby dies while it is becoming active
lesson: |
  The standby's ZKFC has acquired the lock and written the breadcrumb when its NameNode dies too. The ZKFC detects this
  and releases the lock. The next ZKFC to acquire it must fence the NameNode named in the breadcrumb, even though that
  NameNode never served. A failover can be interrupted at any step.
steps:
  - name: blow
    at: 2s
    kill: active
    for: 3s
  - name: second
    after: {event: ActivationRequested, role: $standby-zkfc}
    kill: $standby
    for: 6s
expect:
  - {event: ActivationRequested, role: $standby-zkfc, within: 4s}
  - {state: {cluster: serving}, within: 20s}
  - {state: {cluster: settled}, within: 30s}
  - outage: {atMost: 20s}
