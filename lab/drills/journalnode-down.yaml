# yaml-language-server: $schema=schema.json
drill: journalnode-down
title: One of three JournalNodes is killed
lesson: |
  An edit is acknowledged once a majority of the JournalNodes has it, and two of three are a majority. Clients notice
  nothing, and only the active NameNode's log reports the failure. However, the cluster cannot tolerate the loss of a
  second JournalNode. The restarted JournalNode takes part again from the next edit log segment.
steps:
  - name: blow
    at: 2s
    kill: jn:minority
    for: 6s
expect:
  - outage: {atMost: 1500ms}
  - failovers: {atMost: 0}
  - failed: {atMost: 0}
  - {event: QuorumLost, never: true}
  - {state: {cluster: settled}, within: 15s}
