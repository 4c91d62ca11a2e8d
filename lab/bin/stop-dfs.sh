#!/bin/sh
# As Hadoop's. The program is src/tools/hadoop/stop-dfs.ts.
here=${0%/*}
[ -d "$here" ] && [ ! -L "$0" ] && [ ! -L "$here" ] ||
  { _halab_file=$(command -p readlink -f -- "$0" 2>/dev/null) && here=${_halab_file%/*}; } || here=$(dirname -- "$0")
exec node -- "$here/../run.cjs" stop-dfs "$@"
