export JAVA_HOME=/opt/java
export HADOOP_LOG_DIR=/var/log/hadoop
export HADOOP_PID_DIR=/run/hadoop
export HDFS_NAMENODE_USER=hdfs HDFS_ZKFC_USER=hdfs HDFS_JOURNALNODE_USER=hdfs HDFS_DATANODE_USER=hdfs
export HDFS_NAMENODE_OPTS=-Dhadoop.security.logger=INFO,NullAppender
export HADOOP_CLASSPATH=/usr/share/misc HADOOP_USER_CLASSPATH_FIRST=yes
export HADOOP_PREFIX=/opt/hadoop
echo "Using the JDK in $JAVA_HOME"
