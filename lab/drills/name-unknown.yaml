# yaml-language-server: $schema=schema.json
drill: name-unknown
title: A host name does not resolve
lesson: |
  A client whose configuration names a host that is no longer in DNS fails immediately with UnknownHostException,
  regardless of the cluster's state. In many clouds a name disappears with its host, and then the client does not even
  try the other NameNode. Use names or addresses that outlive their hosts.
steps:
  - name: asked
    at: 1s
    run: {command: hdfs dfs -ls hdfs://gone-host:9000/, exit: [1, 255], stderr: /gone-host/}
  - run: hdfs dfs -ls /
expect:
  - {state: {cluster: settled}, within: 2s}
  - outage: {atMost: 1500ms}
