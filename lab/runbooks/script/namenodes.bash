# The NameNodes' HA states and identities.

# look_at ID: sets HA_STATE and POOL. JMX has both, and needs no JVM. Without it, the block pool is unknown.
look_at() {
  local bean answer state=$'["\n](active|standby|observer)["\n]' pool='"(BP-[^"]+)"'
  need ALL_NN_HTTP
  bean="$WEB_SCHEME://$(counterpart "$1" "$NAMENODE_IDS" "$ALL_NN_HTTP")/jmx?get=Hadoop:service=NameNode,name=NameNode"
  answer=$(curl -fsS -m 10 --connect-timeout 3 "${bean}Status::State" "${bean}Info::BlockPoolId" 2>> "$LOG")
  # A host that is down would also delay haadmin.
  [[ $? =~ ^(7|28)$ && -n $POOLS && $1 != "$WAS_ACTIVE" || $answer == *'"State"'* ]] ||
    answer+=$'\n'$(run_hdfs haadmin -ns "$NAMESERVICE" -getServiceState "$1" 2>> "$LOG" < /dev/null)$'\n'
  [[ $answer =~ $pool ]] && POOL=${BASH_REMATCH[1]} || POOL=''
  [[ $answer =~ $state ]] && HA_STATE=${BASH_REMATCH[1]} || HA_STATE=unreachable
}

# POOLS has ID+BLOCK_POOL on each line, and WAS_ACTIVE is the active NameNode. What is unknown is learned here. A run
# forgets either only when it changes it.
compare_namenodes() {
  local id host known active=''
  for id in $(items "$NAMENODE_IDS"); do
    look_at "$id"
    host=$(host_of "$id") known=$'\n'$POOLS
    [[ $known == *$'\n'"$id+"* ]] && known=${known#*$'\n'"$id+"} known=${known%%$'\n'*} || known=''
    if [[ -n $known && $POOL != "$known" && (-n $POOL || $HA_STATE == active) ]]; then
      DIFFERENCES+=$'\n'"$id has the block pool ${POOL:-unknown}, but had $known."
    elif [[ $id == "$WAS_ACTIVE" && $HA_STATE != active ]]; then DIFFERENCES+=$'\n'"$id is $HA_STATE, but was active."
    elif [[ $HA_STATE != unreachable ]] && is_down "$host" namenode && ! is_here "$host"; then
      DIFFERENCES+=$'\n'"$id is $HA_STATE, but this run has stopped it."
    elif [[ -z $known && -n $POOL ]]; then keep POOLS "$id+$POOL${POOLS:+$'\n'}$POOLS"; fi
    [[ $HA_STATE != active ]] || active=$id
  done
  [[ -z $STORAGE || $STORAGE == "$(storage_now)" ]] || DIFFERENCES+=$'\nThe name directories here have changed.'
  [[ -n $FOLLOWS_ACTIVE ]] || return 0
  [[ -n $CHANGED$WAS_ACTIVE || -z $CHECKED_AT || -z $active ]] || DIFFERENCES+=$'\n'"$active is active, but none was."
  [[ -n $DIFFERENCES ]] || keep WAS_ACTIVE "$active"
}

storage_now() {
  local dir
  need NAME_DIRS > /dev/null
  items "$NAME_DIRS" | while IFS= read -r dir; do ls "$dir/current" 2> /dev/null; done | cksum
}

# A NameNode that has run and was stopped again leaves new files.
remember_storage() {
  [[ $BUSY != namenode ]] && is_down "$THIS_HOST" namenode || return 0
  STORAGE=$(storage_now)
  save_state
}

read_states() {
  local id
  [[ -z $STATES ]] || return 0
  for id in $(items "$NAMENODE_IDS"); do look_at "$id" && STATES+="${STATES:+, }$id is $HA_STATE"; done
}

ids_in_state() {
  local id ids=''
  for id in $(items "$NAMENODE_IDS"); do [[ ", $STATES," != *", $id is $1,"* ]] || ids+=${ids:+,}$id; done
  echo "$ids"
}
