export JAVA_HOME=/opt/java
export HADOOP_LOG_DIR=/var/log/hadoop
export HADOOP_PID_DIR=/run/hadoop
