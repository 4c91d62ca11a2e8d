#!/bin/sh
# As Hadoop's, of which the lab has the half that is HDFS. stop-all.sh reads this file.
here=${0%/*}
[ -d "$here" ] && [ ! -L "$0" ] && [ ! -L "$here" ] ||
  { _halab_file=$(command -p readlink -f -- "$0" 2>/dev/null) && here=${_halab_file%/*}; } || here=$(dirname -- "$0")
case $(basename -- "$0") in stop*) what=stop ;; *) what=start ;; esac
"$here/$what-dfs.sh" "$@"
code=$?
[ $# = 0 ] && echo "there is no YARN in the lab: nothing more to $what" >&2
exit $code
