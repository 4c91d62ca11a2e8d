# The default cluster with short timers, for classrooms and CI. `halab conf` shows what the profile sets.
name: fast
profile: fast
hadoop: ../book
zookeeper: ../book/zoo.cfg
hosts:
  m1: [zookeeper, journalnode, namenode, zkfc, datanode]
  m2: [zookeeper, journalnode, namenode, zkfc, datanode]
  m3: [zookeeper, journalnode, datanode]
