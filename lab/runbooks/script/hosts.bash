# Which hosts a step is for, and in what order they are visited.

# is_here NAME: whether it is a name or an address of this host. Every host has 127.0.0.1.
is_here() {
  local address
  contains "$OWN_NAME,localhost$OWN_NAMES" "$1" && return 0
  ! contains "$OTHER_NAMES" "$1" || return 1
  [[ -n $OWN_ADDRESSES ]] || OWN_ADDRESSES=$({ hostname -I; hostname -i; } 2> /dev/null)
  while read -r address _; do
    [[ -z $address || $address == 127.0.0.1 || " ${OWN_ADDRESSES//$'\n'/ } " != *" $address "* ]] ||
      { OWN_NAMES+=,$1 && return 0; }
  done <<< "$(getent ahosts "$1")"
  OTHER_NAMES+=,$1
  return 1
}

# This host's name as the lists spell it.
listed_name() {
  local host all=$NAMENODE_HOSTS,$JOURNALNODE_HOSTS,$ZOOKEEPER_HOSTS,$NEW_HOST,$DATANODE_HOSTS
  contains "$all" "$OWN_NAME" || for host in $(items "$all"); do
    if is_here "$host"; then
      echo "$host"
      return 0
    fi
  done
  echo "$OWN_NAME"
}

# counterpart ITEM LIST OTHER_LIST: the item of the other list at the same position.
counterpart() {
  local item rest=${3// /},
  for item in $(items "$2"); do
    [[ $item != "$1" ]] || echo "${rest%%,*}"
    rest=${rest#*,}
  done
}

host_of() { counterpart "$1" "$NAMENODE_IDS" "$NAMENODE_HOSTS"; }

# except LIST ITEM
except() {
  local list=,${1//[[:space:]]/},
  items "${list//,"$2",/,}"
}

hosts_in() {
  case $1 in
    active) host_of "$ACTIVE_ID" ;;
    standby) host_of "$STANDBY_ID" ;;
    namenode) host_of "$AFFECTED_ID" ;;
    namenodes) items "$NAMENODE_HOSTS" ;;
    other-namenodes) except "$NAMENODE_HOSTS" "$(host_of "$ACTIVE_ID")" ;;
    journalnode) echo "$JN_HOST" ;;
    good-journalnode) echo "$GOOD_JN_HOST" ;;
    journalnodes) items "$JOURNALNODE_HOSTS" ;;
    other-journalnodes) except "$JOURNALNODE_HOSTS" "$JN_HOST" ;;
    datanode) items "${DATANODE_HOSTS%%,*}" ;;
    datanodes) items "$DATANODE_HOSTS" ;;
    zookeeper) echo "$ZK_HOST" ;;
    other-zookeepers) except "$ZOOKEEPER_HOSTS" "$ZK_HOST" ;;
    new) echo "$NEW_HOST" ;;
    all) items "$JOURNALNODE_HOSTS,$NAMENODE_HOSTS,$DATANODE_HOSTS" ;;
  esac
}

# The hosts of a step cannot change during a run.
place_steps() {
  local step list seen=' '
  for step in "${!GROUP[@]}"; do
    list=in_${GROUP[step]//-/_}
    [[ $seen == *" $list "* ]] || local "$list=$(hosts_in "${GROUP[step]}")" seen="$seen$list "
    HOSTS[step]=${!list//$'\n'/,}
  done
}

# visits STAGE FROM: the hosts of a stage. FROM, where the last stage ended, comes first if it has a part in this one.
visits() {
  local step host all='' seen=''
  for step in ${STAGES[$1]}; do all+=,${HOSTS[step]}; done
  if [[ -z ${all//,/} && ${GROUP[${STAGES[$1]%% *}]} == any ]] || contains "$all" "$2"; then all=$2,$all; fi
  for host in $(items "$all"); do contains "$seen" "$host" || { echo "$host" && seen+=,$host; }; done
}

# is_for STEP HOST POSITION: a step for any host runs at the first visit of its stage.
is_for() {
  if [[ ${GROUP[$1]} == any ]]; then (($3 == 0)); else contains "${HOSTS[$1]}" "$2"; fi
}

# Whether the runbook is safe without this host.
may_skip() {
  if [[ -n $MAY_BE_LOST && $1 == "${!MAY_BE_LOST}" ]]; then ! contains "$NAMENODE_HOSTS" "$1"; return $?; fi
  ! contains "$NAMENODE_HOSTS,$JOURNALNODE_HOSTS,$ZOOKEEPER_HOSTS,$NEW_HOST" "$1"
}

# must_be_in NAME LIST
must_be_in() {
  [[ -z ${!1} ]] || contains "$2" "${!1}" || usage_error "$1=${!1}: the cluster does not have ${!1}." "Specify one of $2."
}

must_pass_on() {
  [[ -z $START_COMMAND || -z $1 || $START_COMMAND == *options* ]] ||
    usage_error "This runbook starts a daemon with $1. START_COMMAND must pass on the variable \"options\"." \
      'systemctl takes none, so make the unit read them from its environment, or use hdfs --daemon for this run.'
}

must_be_plain() { [[ ${!1} != *[^A-Za-z0-9._-]* ]] || usage_error "$1=${!1}: use only letters, digits, dots and hyphens."; }

check_choices() {
  local name host
  for name in ACTIVE_ID STANDBY_ID AFFECTED_ID; do must_be_in "$name" "$NAMENODE_IDS"; done
  for name in JN_HOST GOOD_JN_HOST; do must_be_in "$name" "$JOURNALNODE_HOSTS"; done
  must_be_in ZK_HOST "$ZOOKEEPER_HOSTS"
  for name in NEW_HOST NEW_ID; do must_be_plain "$name"; done
  [[ -z $STANDBY_ID || $STANDBY_ID != "$ACTIVE_ID" ]] ||
    usage_error "STANDBY_ID=$STANDBY_ID: that is the active NameNode." "Specify another one of $NAMENODE_IDS."
  [[ ${BACKUP_DIR-/} == /* ]] || usage_error "BACKUP_DIR=$BACKUP_DIR: specify an absolute path."
  for name in WAIT LONG_WAIT MAX_PAUSE MISSING_BLOCKS; do [[ ${!name-0} =~ ^[0-9]+$ ]] || usage_error "$name must be a number."; done
  must_pass_on "$START_OPTIONS"
  for host in $(items "$LOST_HOSTS"); do
    may_skip "$host" || usage_error "LOST_HOSTS: this runbook cannot do without $host."
  done
}

# The script was written from one copy of the configuration, which may be old or of another cluster.
check_cluster() {
  local ids
  read_setting ids dfs.ha.namenodes
  [[ $(except "$ids" "$NEW_ID" | sort) == "$(except "$NAMENODE_IDS" "$NEW_ID" | sort)" ]] ||
    usage_error "This script is for the NameNodes $NAMENODE_IDS, but this host has $ids." 'Write it again from these files.'
}
