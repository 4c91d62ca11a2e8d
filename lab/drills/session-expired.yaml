# yaml-language-server: $schema=schema.json
drill: session-expired
title: ZooKeeper expires the session of the active's ZKFC
lesson: |
  No process has died and nothing is slow. ZooKeeper expires the session, as it does after a long pause or when its
  servers lose track of it. The lock is deleted with the session, and the faster ZKFC acquires it: either the standby's,
  whose watch fires, or the active's, which opens a new session. In both cases HDFS is interrupted only briefly, because
  both NameNodes respond to their ZKFCs.
steps:
  - name: blow
    at: 2s
    expire: active-zkfc
expect:
  # The ZKFC learns of the expiry when it reconnects, or from the reply to a pending request.
  - {event: LockLost, role: $active-zkfc, within: 4s}
  - {event: LockCreated, within: 4s}
  - {state: {cluster: settled}, within: 10s}
  - outage: {atMost: 5s}
  - {event: FencingFailed, never: true}
