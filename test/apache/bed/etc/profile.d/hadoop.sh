PATH=$PATH:/opt/hadoop/bin
