#!/bin/sh
# As ZooKeeper's. The program is src/tools/zookeeper/zk-txn-log.ts.
here=${0%/*}
[ -d "$here" ] && [ ! -L "$0" ] && [ ! -L "$here" ] ||
  here=$(dirname -- "$(command -p readlink -f -- "$0" 2>/dev/null || echo "$0")")
exec node -- "$here/../run.cjs" zk-txn-log "$@"
