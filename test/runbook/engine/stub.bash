#!/bin/bash
# Stands for each program that a runbook's script asks or controls. The cluster is a directory, $CLUSTER:
#   HOST/run/DAEMON   exists while the daemon runs, and holds the pid of its parent
#   active, safemode  the id of the active NameNode, and whether it is in safe mode
#   breadcrumb        the id and the time in ZooKeeper's breadcrumb, if there is one
#   calls             one line for each change
#   hook              if it exists, it runs with `when` set to before and after, around each call
name=${0##*/} call="${0##*/} $*" own=$CLUSTER/$HOST
hook() { [[ ! -e $CLUSTER/hook ]] || when=$1 . "$CLUSTER/hook"; }
changed() { echo "$HOST $*" >> "$CLUSTER/calls"; }
state_of() {
  [[ -e $CLUSTER/m${1#nn}/run/namenode ]] || { echo java.net.ConnectException >&2 && return 255; }
  if [[ $(< "$CLUSTER/active") == "$1" ]]; then echo active; else echo standby; fi
}
serves() { state_of "$(< "$CLUSTER/active")" > /dev/null; }

getconf() {
  case ${*: -1} in
    dfs.ha.namenodes.ns1) echo nn1,nn2 ;;
    dfs.namenode.rpc-address.ns1.nn?) echo "m${call: -1}:8020" ;;
    dfs.namenode.http-address.ns1.nn?) echo "m${call: -1}:9870" ;;
    dfs.namenode.name.dir | dfs.namenode.edits.dir) echo "$own/name 1,$own/name2" ;;
    dfs.journalnode.edits.dir) echo "$own/journal" ;;
    dfs.datanode.data.dir) echo "$own/data" ;;
    dfs.journalnode.http-address) echo 0.0.0.0:8480 ;;
    dfs.namenode.shared.edits.dir) echo 'qjournal://m1;m2;m3/ns1' ;;
    dfs.nameservices) echo ns1 ;;
    dfs.ha.fencing.methods) cat "$CLUSTER/fencing" ;;
    dfs.namenode.resource.du.reserved) echo 100m ;;
    ha.zookeeper.parent-znode) echo /hadoop-ha ;;
    dfs.http.policy) echo HTTP_ONLY ;;
    hadoop.security.authentication) echo simple ;;
    dfs.ha.automatic-failover.enabled) echo true ;;
    dfs.ha.nn.not-become-active-in-safemode) echo false ;;
    *) cat "$CLUSTER/${*: -1}" 2> /dev/null && return
      echo "Configuration ${*: -1} is missing." >&2 && return 255 ;;
  esac
}

daemon() {
  case $1 in
    status) [[ -e $own/run/$2 ]] ;;
    stop)
      rm -f "$own/run/$2" && changed stop "$2"
      serves 2> /dev/null || echo none > "$CLUSTER/active"
      ;;
    start)
      [[ ! -e $own/run/$2 ]] && echo 1 > "$own/run/$2" && changed start "${@:2}" || return
      [[ $2 == journalnode || ! -e $own/run/namenode || ! -e $own/run/zkfc ]] || serves 2> /dev/null || echo "nn${HOST#m}" > "$CLUSTER/active"
      ;;
  esac
}

roll() {
  local host txid=$(($(< "$CLUSTER/txid") + 1))
  echo "$txid" > "$CLUSTER/txid"
  for host in "$CLUSTER"/m?; do
    [[ ! -e $host/run/journalnode || ! -d $host/journal/ns1/current ]] ||
      : > "$host/journal/ns1/current/edits_inprogress_$(printf %019d "$txid")"
  done
  printf 'Successfully rolled edit logs.\nNew segment starts at txid %s\n' "$txid"
}

# Like Hadoop without -force, it refuses a directory that is not empty, and formats before it finds a gap.
bootstrap() {
  local dirs=${call#*name.dir.ns1.nn?=} dir source="$CLUSTER/m$(tr -d n < "$CLUSTER/active")/name2/current"
  IFS=, read -r -a dirs <<< "${dirs%% -D *}"
  for dir in "${dirs[@]}"; do [[ -z $(ls -A "$dir" 2> /dev/null) ]] || return 5; done
  for dir in "${dirs[@]}"; do mkdir -p "$dir/current" && cp "$source/VERSION" "$dir/current"; done
  [[ ! -e $CLUSTER/gap ]] || return 6
  for dir in "${dirs[@]}"; do cp "$source"/fsimage_* "$dir/current"; done
  changed bootstrap
}

initialize() {
  local host
  ! ls "$CLUSTER"/m?/journal/ns1/current/VERSION 2> /dev/null || return 1
  for host in "$CLUSTER"/m?; do mkdir -p "$host/journal/ns1/current" && cp "$own/name2/current/VERSION" "$_"; done
  changed initialize
}

hdfs() {
  case $* in
    getconf*) getconf "$@" ;;
    version) echo Hadoop 3.3.6 ;;
    classpath) echo "/user/first.jar:$own/conf" ;;
    'oev -v '*) cat "$4" ;;
    oiv*) echo '<genstampV2>1001</genstampV2>' ;;
    --daemon*) daemon "${@:2}" ;;
    *-getServiceState*) state_of "${*: -1}" ;;
    *-getAllServiceState) for id in nn1 nn2; do echo "m${id#nn}:8020 $(state_of "$id" 2>&1)"; done ;;
    *-checkHealth*) state_of "${*: -1}" > /dev/null ;;
    *' -failover '*) state_of "${*: -1}" && echo "${*: -1}" > "$CLUSTER/active" && changed failover ;;
    *'-safemode get') echo "Safe mode is $(< "$CLUSTER/safemode")" ;;
    *'-safemode enter') echo ON > "$CLUSTER/safemode" && changed safemode enter && echo Safe mode is ON ;;
    *'-safemode leave') echo OFF > "$CLUSTER/safemode" && changed safemode leave && echo Safe mode is OFF ;;
    *-saveNamespace) rm -f "$CLUSTER/gap" && changed save && echo Save namespace successful ;;
    *-rollEdits) serves && roll ;;
    *'-report -dead') echo "Missing blocks: $(< "$CLUSTER/missing")" ;;
    *'-bootstrapStandby -nonInteractive') bootstrap ;;
    *'-initializeSharedEdits -nonInteractive') initialize ;;
    *'-rollingUpgrade finalize') changed finalize && echo Rolling upgrade is finalized ;;
    *'-rollingUpgrade query') ! grep -q finalize "$CLUSTER/calls" || echo is finalized ;;
    *) echo "The stub has no $call" >&2 && return 127 ;;
  esac
}

curl() {
  local host=${call#*http://} nodes=() node
  host=${host%%:*}
  if [[ $call == *:8485 ]]; then [[ -e $CLUSTER/$host/run/journalnode ]] && return; fi
  [[ $call == *:9870* && -e $CLUSTER/$host/run/namenode ]] || return 7
  for node in "$CLUSTER"/m?; do
    if [[ -e $node/run/journalnode && -d $node/journal/ns1/current ]]; then nodes+=("(Written txid $(< "$CLUSTER/txid"))")
    else nodes+=('(will try to re-sync)'); fi
  done
  case $call in
    *::State*) echo "\"State\" : \"$(state_of "nn${host#m}")\"" &&
      sed -n 's/^blockpoolID=\(.*\)/"BlockPoolId" : "\1"/p' "$CLUSTER/$host/name2/current/VERSION" ;;
    *::NameJournalStatus) [[ $(state_of "nn${host#m}") != active ]] || (IFS=, && echo "\"Writing segment ${nodes[*]}\"") ;;
    *StartupProgress) echo '"SafeModePercentComplete" : 1.0' ;;
    *::LiveNodes) echo '{"m1.example:9866":{"xferaddr":"10.0.0.1:9866"},"dn3:9866":{"xferaddr":"192.0.2.3:9866"}}' ;;
    *Version*) printf '"SoftwareVersion" : "3.3.6"\n"key" : "3.3.6"\n' ;;
  esac
}

pgrep() {
  local file=$own/run/${call##*Dproc_}
  [[ -e $file && ($1 != -P || $(< "$file") == "$2") ]] && echo 4242
}

zookeeper() {
  local id time
  [[ -e $CLUSTER/breadcrumb && $4 == /hadoop-ha/ns1/ActiveBreadCrumb ]] || { echo "Node does not exist: $4" >&2 && return 1; }
  read -r id time < "$CLUSTER/breadcrumb"
  if [[ $3 == stat ]]; then echo "mtime = $time"; else printf '\n\3ns1\22\3%s\32\2m%s \324>\n' "$id" "${id#nn}"; fi
}

hook before
case $name in
  hdfs | curl | pgrep) "$name" "$@" ;;
  zkCli.sh) zookeeper "$@" ;;
  hostname) if (($# == 0)); then echo "$HOST"; else echo "192.0.2.${HOST#m}"; fi ;;
  getent) echo "192.0.2.${2#m} STREAM $2" ;;
  scp) cp -RLp "${2#*:}" "$3" && { [[ $3 != */incoming/ ]] || changed scp; } ;;
  mv) PATH=${PATH#*:} command mv "$@" && changed mv ;;
  df) printf 'Filesystem\nstub 0 0 %s\n' "$(< "$CLUSTER/free")" ;;
  ssh | sleep | systemctl) ;;
esac
status=$?
hook after
exit "$status"
