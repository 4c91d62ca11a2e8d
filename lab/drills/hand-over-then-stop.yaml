# yaml-language-server: $schema=schema.json
drill: hand-over-then-stop
title: The active hands over before its host is shut down
lesson: |
  After a graceful failover, the host has only a standby, and its ZKFC holds no lock. The session of the stopped ZKFC
  still has to expire, but nothing waits for it, and nothing is fenced. Compare the outage with that of the drill
  stop-host. This drill uses the default timers, with which waiting for a session would take more than 6 s.
profile: production
steps:
  - {at: 1s, run: hdfs haadmin -failover $active $standby}
  - name: shutdown
    # The old active's ZKFC opens a new session when it rejoins the election.
    after: {event: ZooKeeperSessionChanged, role: $active-zkfc, where: {to: connected}}
    stop: $active-host
    for: 5s
expect:
  - {event: SessionExpired, within: 20s, after: shutdown}
  - {event: FencingStarted, never: true}
  - failovers: {atLeast: 1, atMost: 1}
  - outage: {atMost: 4s}
