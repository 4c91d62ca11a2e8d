#!/bin/sh
# As Hadoop's: it names what took its place, and does that. hadoop-daemons.sh reads this file.
here=${0%/*}
[ -d "$here" ] && [ ! -L "$0" ] && [ ! -L "$here" ] ||
  { _halab_file=$(command -p readlink -f -- "$0" 2>/dev/null) && here=${_halab_file%/*}; } || here=$(dirname -- "$0")
name=$(basename -- "$0")
[ "$name" = hadoop-daemons.sh ] && workers=--workers
if [ $# = 0 ]; then
  options="[--config confdir]${workers:+ [--hosts hostlistfile]}"
  echo "Usage: $name $options (start|stop|status) <hadoop-command> <args...>"
  exit 1
fi
# All other words stay in their order: options of hdfs first.
mode=
for word; do
  shift
  case $mode$word in start | stop | status) mode=$word ;; *) set -- "$@" "$word" ;; esac
done
echo "WARNING: Use of this script to $mode HDFS daemons is deprecated." >&2
echo "WARNING: Attempting to execute replacement \"hdfs ${workers:+$workers }--daemon $mode\" instead." >&2
exec "$here/hdfs" $workers --daemon "$mode" "$@"
