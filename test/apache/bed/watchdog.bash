#!/usr/bin/env bash
# Starts the NameNode whenever it is gone, as a cron job would. The NameNode's parent is then pid 1, so nothing shows
# that it is supervised.
while sleep 0.5; do
  pgrep -f '[-]Dproc_namenode' > /dev/null || hdfs --daemon start namenode
done
