# The default cluster: three hosts. Each has its own loopback address, so all of them can use the production ports.
name: book
profile: production
hadoop: .          # directory of core-site.xml and hdfs-site.xml
zookeeper: zoo.cfg
hosts:
  m1: [zookeeper, journalnode, namenode, zkfc, datanode]
  m2: [zookeeper, journalnode, namenode, zkfc, datanode]
  m3: [zookeeper, journalnode, datanode]
