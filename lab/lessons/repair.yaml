id: repair
kind: live
title:
  en: Repair a broken cluster
  zh: 修复一个故障集群
summary:
  en: How to find mistakes from the daemons' logs, and repair a cluster without losing its files
  zh: 如何根据日志找出错误，并在不丢文件的前提下修好集群
start: broken
intro:
  en: >-
    This HA cluster worked, and has two files in /data. Since then, it has been changed and restarted, with one to three
    mistakes. You see only what Hadoop and ZooKeeper would show: halab's own diagnosis is off until the cluster is repaired.
  zh: 这个 HA 集群原本运行正常，/data 下存有两个文件。后来它被改动并重启过，其中有一到三处错误。你只能看到 Hadoop 和 ZooKeeper 本身会给出的信息：集群修好之前，halab 自己的诊断功能是关闭的。

steps:
  - title: { en: Your task, zh: 你的任务 }
    text:
      en: >-
        Make all 13 daemons run, so that every host can read the files and a failover passes. Do not format: that destroys the
        files. m1, m2 and m3 each need ZooKeeper (QuorumPeerMain), a JournalNode and a DataNode, and two of them a NameNode and
        a ZKFC. The configuration is in /opt/hadoop/etc/hadoop and /opt/zookeeper/conf. A daemon reads it when you start it, with
        `hdfs --daemon start NAME` or `zkServer.sh start`. `ssh m2` takes you to m2. These commands are a good beginning.
      zh: 让 13 个进程全部运行起来，使每台主机都能读到文件，并且故障转移能够成功。不要格式化，那会毁掉文件。m1、m2、m3 上各需要 ZooKeeper（QuorumPeerMain）、JournalNode 和 DataNode，其中两台还需要 NameNode 和 ZKFC。配置文件在 /opt/hadoop/etc/hadoop 和 /opt/zookeeper/conf 下，进程只在启动时读取它们；启动命令是 `hdfs --daemon start 名称` 或 `zkServer.sh start`。`ssh m2` 可以登录 m2。不妨从下面几条命令入手。
    commands:
      - m1: for h in m1 m2 m3; do echo $h; ssh $h jps; done
      - m1: hdfs haadmin -getAllServiceState
      - m1: ls /opt/hadoop/logs /opt/zookeeper/logs
    hint:
      en: Every daemon runs, and every host reads the files. Type `verify`.
      zh: 所有进程都在运行，每台主机也都能读到文件。请输入 `verify`。
    done:
      en: In a repaired cluster, each NameNode takes over from the other, and every host still reads the files.
      zh: 集群修好之后，两个 NameNode 都能接管对方，每台主机也依然能读到文件。

outro:
  en: >-
    After the repair, `halab check` and `halab dash` work again. If your teacher wants the result, type
    `halab learn --hand-in FILE --student NAME` after you have left the lesson. Another `--seed` gives another broken cluster.
  zh: 修好之后，就可以使用 `halab check` 和 `halab dash` 了。如果需要交作业，请在退出本课之后执行 `halab learn --hand-in 文件名 --student 姓名`。换一个 `--seed`，就会得到另一个故障集群。
