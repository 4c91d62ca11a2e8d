# yaml-language-server: $schema=schema.json
drill: zombie-wakes
title: A frozen active resumes and is rejected by the JournalNodes
lesson: |
  The NameNode and its ZKFC freeze together, as when their host is swapping. The session expires and the standby takes
  over. shell(/bin/true) has not really fenced anything, so the old active resumes and still considers itself active. It
  cannot corrupt the edit log: the JournalNodes have promised a higher epoch to its successor and reject its writes, and
  a NameNode that cannot write to its journal aborts. Epochs protect the edit log even when fencing has had no effect.
steps:
  - name: blow
    at: 2s
    pause: [active, active-zkfc]
    for: 12s
  - name: wakes
    after: {event: RoleResumed, limit: 40s}
    wait: 1ms
expect:
  - {event: BecameActive, role: $standby, within: 11s}
  - {ends: $active, after: blow, within: 25s}
  - {event: WriterRefused, within: 20s}
  - {event: BecameActive, role: $active, never: true, for: 18s}
  - {state: {$standby: active}, within: 5s, after: wakes}
