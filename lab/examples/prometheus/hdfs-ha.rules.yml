# Alerts for HDFS HA. Copy this file beside the prometheus.yml of `halab conf`. See lab/guide/alerts.md.
#
# The rules need no exporter. They read Hadoop's own /prom, and only the metric `up` of ZooKeeper. They expect the jobs
# namenode, journalnode and zookeeper, the label `cluster` on each target, and `nameservice` on each NameNode.
groups:
  - name: hdfs-ha
    rules:
      - alert: NoActiveNameNode
        expr: |
          count by (cluster, nameservice) (up{job="namenode"})
            unless count by (cluster, nameservice) (fs_namesystem_files_total{job="namenode", hastate="active"})
        # Long enough for a failover after a crash, and for the 10 s in which Hadoop does not refresh its metrics.
        for: 20s
        labels: {severity: critical}
        annotations:
          summary: No NameNode of {{ $labels.nameservice }} reports that it is active.

      - alert: SeveralActiveNameNodes
        expr: count by (cluster, nameservice) (fs_namesystem_files_total{job="namenode", hastate="active"}) > 1
        for: 20s
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} NameNodes of {{ $labels.nameservice }} report that they are active.'

      - alert: NoStandbyNameNode
        expr: |
          count by (cluster, nameservice) (up{job="namenode"})
            unless count by (cluster, nameservice) (fs_namesystem_files_total{job="namenode", hastate="standby"})
        for: 20s
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.nameservice }} has no standby NameNode that could take over.'

      - alert: NameNodeDown
        expr: up{job="namenode"} == 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: NameNode {{ $labels.instance }} does not respond.

      # Each NameNode that becomes active gets a new epoch, even if it was active before.
      - alert: NameNodeFailover
        expr: max by (cluster, journalid) (changes(journal_node_last_writer_epoch{job="journalnode"}[5m])) > 0
        labels: {severity: info}
        annotations:
          summary: A NameNode became active in the last 5 minutes.

      - alert: JournalNodeDown
        expr: up{job="journalnode"} == 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: JournalNode {{ $labels.instance }} does not respond.

      - alert: JournalQuorumLost
        expr: avg by (cluster) (up{job="journalnode"}) <= 0.5
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: No majority of the JournalNodes responds. The active NameNode aborts at its next edit.

      - alert: ZooKeeperServerDown
        expr: up{job="zookeeper"} == 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: ZooKeeper server {{ $labels.instance }} does not respond.

      # This assumes that every server votes, with the same weight.
      - alert: ZooKeeperQuorumLost
        expr: avg by (cluster) (up{job="zookeeper"}) <= 0.5
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: No majority of the ZooKeeper servers responds, so no automatic failover is possible.
