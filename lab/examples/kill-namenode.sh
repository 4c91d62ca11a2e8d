#!/bin/bash
# Kills the active NameNode as an operator would: ask haadmin which host has it, and find its process there with jps.
# To test it, or a script of your own:  halab kill-active --with lab/examples/kill-namenode.sh
set -eu

host=$(hdfs haadmin -getAllServiceState | awk -F '[: ]+' '$3 == "active" {print $1}')
pid=$(ssh "${host:?no NameNode is active}" jps | awk '$2 == "NameNode" {print $1}')
echo "Killing the NameNode on $host (pid $pid)"
ssh "$host" kill -9 "$pid"
