#!/bin/sh
# As Hadoop's: every NameNode reads anew which DataNodes are in and out.
here=${0%/*}
[ -d "$here" ] && [ ! -L "$0" ] && [ ! -L "$here" ] ||
  { _halab_file=$(command -p readlink -f -- "$0" 2>/dev/null) && here=${_halab_file%/*}; } || here=$(dirname -- "$0")
nodes=$("$here/hdfs" getconf -nnRpcAddresses) || exit 1
export HALAB_ANNOUNCED=1
code=0
for node in $nodes; do
  echo "Refreshing namenode [$node]"
  "$here/hdfs" dfsadmin -fs "hdfs://$node" -refreshNodes || code=1
done
exit $code
