# yaml-language-server: $schema=schema.json
drill: session-expired
title: The session of the active ZKFC is ended by the ensemble
lesson: |
  Nobody died and nothing is slow: ZooKeeper says that the session is over, as it does after a long pause or when its
  servers lost track of it. The lock goes with the session, and whoever is quicker takes it: the other ZKFC, whose
  watch fires, or the old one, which opens a new session. Either way HDFS stands still for a moment only, since
  everybody obeys.
steps:
  - name: blow
    at: 2s
    expire: active-zkfc
expect:
  # It is told so when it connects again, or in the answer to what it was just asking.
  - {event: LockLost, role: $active-zkfc, within: 4s}
  - {event: LockCreated, within: 4s}
  - {state: {cluster: settled}, within: 10s}
  - outage: {atMost: 5s}
  - {event: FencingFailed, never: true}
