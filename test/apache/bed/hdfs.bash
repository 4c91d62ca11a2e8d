#!/usr/bin/env bash
# Usage: hdfs [--daemon start|stop|status] SUBCOMMAND|CLASS [ARGUMENT...]
# A minimal replacement for Hadoop 3's bin/hdfs, which Maven Central does not have. It keeps the behaviour that the
# runbooks depend on: pid files, process names, users, options, exit codes and the delays of a start and a stop.

fail() {
  echo "ERROR: $1" >&2
  exit 1
}

class_of() {
  local hdfs=org.apache.hadoop.hdfs
  case $1 in
    namenode) echo $hdfs.server.namenode.NameNode ;;
    datanode) echo $hdfs.server.datanode.DataNode ;;
    journalnode) echo $hdfs.qjournal.server.JournalNode ;;
    zkfc) echo $hdfs.tools.DFSZKFailoverController ;;
    dfs) echo org.apache.hadoop.fs.FsShell ;;
    dfsadmin) echo $hdfs.tools.DFSAdmin ;;
    fsck) echo $hdfs.tools.DFSck ;;
    getconf) echo $hdfs.tools.GetConf ;;
    haadmin) echo $hdfs.tools.DFSHAAdmin ;;
    oev) echo $hdfs.tools.offlineEditsViewer.OfflineEditsViewer ;;
    oiv) echo $hdfs.tools.offlineImageViewer.OfflineImageViewerPB ;;
    version) echo org.apache.hadoop.util.VersionInfo ;;
    *.*) echo "$1" ;;
    *) return 1 ;;
  esac
}

# run_java LOGGER ARGUMENT...: replaces this process. The class archive needs the jars first on the class path.
run_java() {
  local -a options
  read -r -a options <<< "$HADOOP_OPTS ${!own_options}"
  CLASSPATH=$JARS:$HADOOP_CONF_DIR:$RESOURCES exec "$JAVA_HOME/bin/java" "-Dproc_$subcommand" "${JVM_FLAGS[@]}" \
    "${options[@]}" "-Dhadoop.home.dir=$HADOOP_HOME" "-Dhadoop.log.dir=$HADOOP_LOG_DIR" "-Dhadoop.log.file=$log.log" \
    "-Dhadoop.root.logger=$1" "$class" "${@:2}"
}

# Returns 0 if the daemon runs, 1 if its pid file is stale, and 3 if there is none.
daemon_status() {
  [[ -f $pid_file ]] || return 3
  [[ $(ps -o args= -p "$(< "$pid_file")" 2> /dev/null) == *"-Dproc_$subcommand"* ]]
}

refuse_if_running() {
  daemon_status || return 0
  echo "$subcommand is running as process $(< "$pid_file").  Stop it first." >&2
  exit 1
}

# A daemon has a pid file in the foreground too, even for a single task such as -bootstrapStandby.
run_in_foreground() {
  refuse_if_running
  echo $$ > "$pid_file" || fail "Cannot write $pid_file."
  run_java INFO,console "$@"
}

# It succeeds if the process lives for one second, long before the daemon is ready.
start_daemon() {
  refuse_if_running
  run_java INFO,RFA "$@" < /dev/null >> "$HADOOP_LOG_DIR/$log.out" 2>&1 &
  echo $! > "$pid_file" || fail "Cannot write $pid_file."
  disown
  sleep 1
  kill -0 $! 2> /dev/null
}

# exits PID: waits for that, for up to the stop timeout.
exits() {
  local second
  for ((second = 0; second < ${HADOOP_STOP_TIMEOUT:-5}; second++)); do
    ps -p "$1" > /dev/null || return 0
    sleep 1
  done
  ! ps -p "$1" > /dev/null
}

# It succeeds without a pid file, even if the daemon runs. It kills whichever process the file names.
stop_daemon() {
  local pid
  [[ -f $pid_file ]] || return 0
  pid=$(< "$pid_file")
  kill "$pid" 2> /dev/null
  if ! exits "$pid"; then
    echo "WARNING: $subcommand did not stop gracefully. Sending SIGKILL." >&2
    kill -9 "$pid" 2> /dev/null
    exits "$pid" || { echo "ERROR: Unable to kill $pid" >&2 && return 0; }
  fi
  if [[ $(< "$pid_file") == "$pid" ]]; then rm -f "$pid_file"
  else echo "WARNING: pid has changed for $subcommand, skip deleting pid file" >&2; fi
}

HADOOP_HOME=$(dirname "$(dirname "$(readlink -f "$0")")")
HADOOP_CONF_DIR=${HADOOP_CONF_DIR:-$HADOOP_HOME/etc/hadoop}
# installation.ts writes JVM_FLAGS, JARS and RESOURCES into this file.
# shellcheck source=/dev/null
. "$HADOOP_HOME/libexec/jvm.sh"
# shellcheck source=/dev/null
. "$HADOOP_CONF_DIR/hadoop-env.sh"

[[ -z $HADOOP_PREFIX ]] || echo 'WARNING: HADOOP_PREFIX has been replaced by HADOOP_HOME.' >&2

words=("$@") mode=foreground
if [[ $1 == --daemon ]]; then
  mode=$2
  [[ $mode =~ ^(start|stop|status)$ ]] || fail '--daemon must be followed by start, stop or status.'
  shift 2
fi
subcommand=$1
shift
name=${subcommand//[^a-z]/_}
own_user=HDFS_${name^^}_USER own_options=HDFS_${name^^}_OPTS
if [[ -n ${!own_user} && $(id -un) != "${!own_user}" ]]; then
  ((EUID == 0)) || fail "$subcommand can only be executed by ${!own_user}."
  exec su -l "${!own_user}" -- "$HADOOP_HOME/bin/hdfs" "${words[@]}"
fi
if [[ $subcommand == classpath ]]; then
  if [[ -n $HADOOP_USER_CLASSPATH_FIRST ]]; then echo "$HADOOP_CLASSPATH:$HADOOP_CONF_DIR:$JARS:$RESOURCES"
  else echo "$HADOOP_CONF_DIR:$JARS:$RESOURCES${HADOOP_CLASSPATH:+:$HADOOP_CLASSPATH}"; fi
  exit
fi
class=$(class_of "$subcommand") || fail "$subcommand is not COMMAND nor fully qualified CLASSNAME."
user=${HADOOP_IDENT_STRING:-${USER:-$(id -un)}}
pid_file=${HADOOP_PID_DIR:-/tmp}/hadoop-$user-$subcommand.pid
log=hadoop-$user-$subcommand-$HOSTNAME

[[ $subcommand =~ ^(namenode|datanode|journalnode|zkfc)$ ]] || run_java INFO,console "$@"
case $mode in
  foreground) run_in_foreground "$@" ;;
  start) start_daemon "$@" ;;
  stop) stop_daemon ;;
  status) daemon_status ;;
esac
