# yaml-language-server: $schema=schema.json
drill: storm
title: One minute of random faults
lesson: |
  Random targets suffer kills, pauses, host losses, partitions (including one-way), slow links, half-open connections,
  and slow, full or failing disks. The service may be unavailable, and the drill sets no limit on the outage. However,
  no acknowledged write may be lost, two NameNodes must never accept writes at the same time, and the cluster must
  recover by itself when the faults end.
steps:
  - storm: {every: 2s, longest: 6s}
    at: 2s
    for: 60s
expect:
  - acknowledged: {atLeast: 50}
