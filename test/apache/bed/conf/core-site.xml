<?xml version="1.0"?>
<configuration>
  <property>
    <name>fs.defaultFS</name>
    <value>hdfs://bed</value>
  </property>
  <property>
    <name>ha.zookeeper.quorum</name>
    <value>m3.bed.test:2181</value>
  </property>
</configuration>
