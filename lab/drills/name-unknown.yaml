# yaml-language-server: $schema=schema.json
drill: name-unknown
title: A host name does not resolve
lesson: |
  A client whose URI names a host that is no longer in DNS fails immediately with UnknownHostException, regardless of
  the cluster's state. In many clouds a name disappears with its host. A client that uses the nameservice skips that
  NameNode and tries the other one. Use the nameservice, and names that outlive their hosts.
steps:
  - name: asked
    at: 1s
    run: {command: hdfs dfs -ls hdfs://gone-host:9000/, exit: [1, 255], stderr: /gone-host/}
  - run: hdfs dfs -ls /
expect:
  - {state: {cluster: settled}, within: 2s}
  - outage: {atMost: 1500ms}
