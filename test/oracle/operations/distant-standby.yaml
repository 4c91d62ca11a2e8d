drill: distant-standby
title: A failover to a standby that is 500 ms from the JournalNodes
lesson: A promotion takes thirteen round trips to the JournalNodes.
profile: production
workload:
  hdfs: {lanes: 1, every: 200ms}
steps:
  # The standby's idle connections to the JournalNodes close after 10 s.
  - wait: 12s
  - net: {delay: {from: nn2, to: journalnode, by: 500ms}}
  - kill: nn1
expect:
  - {event: BecameActive, role: nn2, within: 60s}
