#!/bin/sh
# As ZooKeeper's. The program is src/tools/zookeeper/zk-snapshot-compare.ts.
here=$(dirname -- "$(readlink -f -- "$0" 2>/dev/null || echo "$0")")
exec node "$here/../run.mjs" zk-snapshot-compare "$@"
