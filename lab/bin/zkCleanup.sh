#!/bin/sh
# As ZooKeeper's. The program is src/tools/zookeeper/zk-cleanup.ts.
here=${0%/*}
[ -d "$here" ] && [ ! -L "$0" ] && [ ! -L "$here" ] ||
  { _halab_file=$(command -p readlink -f -- "$0" 2>/dev/null) && here=${_halab_file%/*}; } || here=$(dirname -- "$0")
exec node -- "$here/../run.cjs" zk-cleanup "$@"
