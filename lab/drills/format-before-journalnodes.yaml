# yaml-language-server: $schema=schema.json
drill: format-before-journalnodes
title: The NameNode is formatted before the JournalNodes are running
lesson: |
  `hdfs namenode -format` also formats the shared journal, so the JournalNodes must be running first. Otherwise the
  command reports which of them it could not reach, and fails. Start the JournalNodes and format again.
begin: bare
steps:
  - {start: zookeeper}
  - name: too-early
    run: {command: hdfs namenode -format -nonInteractive, on: nn1, exit: 1}
  - {start: journalnode}
  - name: formatted
    run: {command: hdfs namenode -format -force -nonInteractive, on: nn1}
  - name: started
    start: nn1
expect:
  - {event: JournalFormatted, within: 20s, after: formatted}
  - {state: {nn1: standby}, within: 10s, after: started}
