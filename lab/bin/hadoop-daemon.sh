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
# The mode is the first word after the options of hdfs, even if it is Hadoop 2's --script. The others keep their order.
mode= takes_value=
for word; do
  shift
  case $mode$takes_value:$word in
    :--config | :--hostnames | :--hosts | :--loglevel) takes_value=1 ;;
    :--buildpaths | :--debug | :--help | :-help | :-h) ;;
    :?*) mode=$word && continue ;;
    *) takes_value= ;;
  esac
  set -- "$@" "$word"
done
echo "WARNING: Use of this script to $mode HDFS daemons is deprecated." >&2
echo "WARNING: Attempting to execute replacement \"hdfs ${workers:+$workers }--daemon $mode\" instead." >&2
exec "$here/hdfs" $workers --daemon "$mode" "$@"
