# yaml-language-server: $schema=schema.json
drill: slow-image-transfer
title: The fsimage is copied over a slow link
lesson: |
  bootstrapStandby downloads the fsimage from the other NameNode over HTTP. Low bandwidth only slows the download: the
  active keeps serving, the election is unaffected, and the new standby starts once the copy is complete. With an image
  of many gigabytes, this is the longest step in replacing a NameNode.
steps:
  - {at: 1s, kill: $standby}
  - {wait: 200ms}
  - {wipe: $standby}
  - name: narrow
    net: {bandwidth: {from: $standby-host, to: $active-host, perSecond: 2kB}}
  - run: {command: hdfs namenode -bootstrapStandby -force -nonInteractive, on: $standby-host}
  - {heal: narrow}
  - name: back
    start: $standby
expect:
  - {state: {$standby: standby}, within: 15s, after: back}
  - failovers: {atMost: 0}
  - outage: {atMost: 3s}
