# Which hosts a step is for, and in what order they are visited.

# is_here NAME: whether it is a name or an address of this host. Every host has 127.0.0.1.
is_here() {
  local address
  [[ $1 != "$OWN_NAME" && $1 != localhost ]] || return 0
  for address in $(getent ahosts "$1" | cut -d ' ' -f 1 | sort -u); do
    [[ $address == 127.0.0.1 || " $OWN_ADDRESSES " != *" $address "* ]] || return 0
  done
  return 1
}

# This host's name as the lists spell it.
listed_name() {
  local host all=$NAMENODE_HOSTS,$JOURNALNODE_HOSTS,$ZOOKEEPER_HOSTS,$NEW_HOST,$DATANODE_HOSTS
  contains "$all" "$OWN_NAME" || for host in $(items "$all"); do
    if is_here "$host"; then
      echo "$host"
      return
    fi
  done
  echo "$OWN_NAME"
}

# counterpart ITEM LIST OTHER_LIST: the item of the other list at the same position.
counterpart() { paste <(items "$2") <(items "$3") | awk -v item="$1" '$1 == item {print $2}'; }

host_of() { counterpart "$1" "$NAMENODE_IDS" "$NAMENODE_HOSTS"; }

state_of() {
  local file=$WORK/cache/state-$1
  [[ -e $file ]] || command hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$1" > "$file" 2>> "${LOG:-/dev/null}" < /dev/null
  grep -xE 'active|standby|observer' "$file" || echo unreachable
}

ids_in_state() {
  local id
  for id in $(items "$NAMENODE_IDS"); do
    [[ $(state_of "$id") != "$1" ]] || echo "$id"
  done | paste -s -d , -
}

states() {
  local id text=''
  for id in $(items "$NAMENODE_IDS"); do text+="${text:+, }$id is $(state_of "$id")"; done
  printf %s "$text"
}

hosts_in() {
  case $1 in
    active) host_of "$ACTIVE_ID" ;;
    standby) host_of "$STANDBY_ID" ;;
    namenode) host_of "$AFFECTED_ID" ;;
    namenodes) items "$NAMENODE_HOSTS" ;;
    other-namenodes) items "$NAMENODE_HOSTS" | grep -vFx "$(host_of "$ACTIVE_ID")" ;;
    journalnode) echo "$JN_HOST" ;;
    good-journalnode) echo "$GOOD_JN_HOST" ;;
    journalnodes) items "$JOURNALNODE_HOSTS" ;;
    other-journalnodes) items "$JOURNALNODE_HOSTS" | grep -vFx "$JN_HOST" ;;
    datanode) items "$DATANODE_HOSTS" | head -n 1 ;;
    datanodes) items "$DATANODE_HOSTS" ;;
    zookeeper) echo "$ZK_HOST" ;;
    other-zookeepers) items "$ZOOKEEPER_HOSTS" | grep -vFx "$ZK_HOST" ;;
    new) echo "$NEW_HOST" ;;
    all) items "$JOURNALNODE_HOSTS,$NAMENODE_HOSTS,$DATANODE_HOSTS" ;;
  esac
}

# Lists the hosts of each step once, because the choices cannot change during a run.
place_steps() {
  local step
  for step in "${!GROUP[@]}"; do HOSTS[step]=$(hosts_in "${GROUP[step]}" | paste -s -d , -); done
}

# visits STAGE FROM: the hosts of a stage. FROM, where the last stage ended, comes first if it has a part in this one.
visits() {
  local step all=''
  for step in ${STAGES[$1]}; do all+=,${HOSTS[step]}; done
  if [[ -z ${all//,/} && ${GROUP[${STAGES[$1]%% *}]} == any ]] || contains "$all" "$2"; then all=$2,$all; fi
  items "$all" | awk '!seen[$0]++'
}

# is_for STEP HOST POSITION: a step for any host runs at the first visit of its stage.
is_for() {
  if [[ ${GROUP[$1]} == any ]]; then (($3 == 0)); else contains "${HOSTS[$1]}" "$2"; fi
}

# may_skip HOST: whether the runbook is still safe without it.
may_skip() {
  ! contains "$NAMENODE_HOSTS,$ZOOKEEPER_HOSTS,$NEW_HOST" "$1" || [[ $1 == "$LOSABLE" ]] || return 1
  [[ $1 == "$LOSABLE" ]] || ! contains "$JOURNALNODE_HOSTS" "$1"
}

# must_be_in NAME LIST
must_be_in() {
  [[ -z ${!1} ]] || contains "$2" "${!1}" || usage_error "$1=${!1}: the cluster does not have ${!1}." "Specify one of $2."
}

check_choices() {
  local name host
  for name in ACTIVE_ID STANDBY_ID AFFECTED_ID; do must_be_in "$name" "$NAMENODE_IDS"; done
  for name in JN_HOST GOOD_JN_HOST; do must_be_in "$name" "$JOURNALNODE_HOSTS"; done
  must_be_in ZK_HOST "$ZOOKEEPER_HOSTS"
  for name in NEW_HOST NEW_ID; do
    [[ ${!name} != *[^A-Za-z0-9._-]* ]] || usage_error "$name=${!name}: use only letters, digits, dots and hyphens."
  done
  [[ -z $STANDBY_ID || $STANDBY_ID != "$ACTIVE_ID" ]] ||
    usage_error "STANDBY_ID=$STANDBY_ID: that is the active NameNode." "Specify another one of $NAMENODE_IDS."
  [[ ${BACKUP_DIR-/} == /* ]] || usage_error "BACKUP_DIR=$BACKUP_DIR: specify an absolute path."
  [[ $WAIT,$LONG_WAIT =~ ^[0-9]+,[0-9]+$ ]] || usage_error 'WAIT and LONG_WAIT must be numbers of seconds.'
  [[ -z $START_COMMAND || -z $START_OPTIONS || $START_COMMAND == *options* ]] ||
    usage_error "This runbook starts a daemon with $START_OPTIONS." 'START_COMMAND must pass on the variable "options".'
  LOSABLE=${MAY_BE_LOST:+${!MAY_BE_LOST}}
  ! contains "$NAMENODE_HOSTS" "$LOSABLE" || LOSABLE=''
  for host in $(items "$LOST_HOSTS"); do
    may_skip "$host" || usage_error "LOST_HOSTS: this runbook cannot do without $host."
  done
}

# The script was written from one copy of the configuration, which may be old or of another cluster.
check_cluster() {
  local ids
  read_setting ids dfs.ha.namenodes
  [[ $(items "$ids" | grep -vFx "$NEW_ID" | sort) == "$(items "$NAMENODE_IDS" | grep -vFx "$NEW_ID" | sort)" ]] ||
    usage_error "This script is for the NameNodes $NAMENODE_IDS of $NAMESERVICE, but this host's configuration has $ids." \
      'Write it again from the present configuration.'
}
