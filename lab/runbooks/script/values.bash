# find_NAME sets the variable NAME.

find_CONF_DIR() {
  CONF_DIR=$SITE_DIR
  [[ -d $CONF_DIR ]] || stop "Hadoop's configuration directory was not found. Set HADOOP_CONF_DIR."
}

find_THIS_ID() {
  local ids id address matching=''
  if [[ -n $NEW_ID && $THIS_HOST == "$NEW_HOST" ]]; then THIS_ID=$NEW_ID && return 0; fi
  matching=$(setting dfs.ha.namenode.id)
  read_setting ids dfs.ha.namenodes
  [[ -n $matching ]] || for id in $(items "$ids"); do
    read_setting address dfs.namenode.rpc-address "$id"
    if is_here "${address%:*}"; then matching+=${matching:+,}$id; fi
  done
  { [[ -n $(host_of "$matching") ]] && is_here "$(host_of "$matching")"; } ||
    stop "The configuration gives this host the NameNode ${matching:-none} of $NAMESERVICE, but the script does not."
  THIS_ID=$matching
}

find_THIS_RPC() {
  need THIS_ID
  read_setting THIS_RPC dfs.namenode.rpc-address "$THIS_ID"
}

find_ACTIVE_RPC() {
  need ACTIVE_ID
  read_setting ACTIVE_RPC dfs.namenode.rpc-address "$ACTIVE_ID"
}

find_STANDBY_RPC() {
  need STANDBY_ID
  read_setting STANDBY_RPC dfs.namenode.rpc-address "$STANDBY_ID"
}

find_OTHER_ID() {
  need THIS_ID ACTIVE_ID STANDBY_ID
  OTHER_ID=$ACTIVE_ID
  [[ $THIS_ID != "$ACTIVE_ID" ]] || OTHER_ID=$STANDBY_ID
}

find_OTHER_RPC() {
  need OTHER_ID
  read_setting OTHER_RPC dfs.namenode.rpc-address "$OTHER_ID"
}

find_WEB_SCHEME() {
  local policy
  read_setting policy dfs.http.policy
  WEB_SCHEME=http
  if grep -qix HTTPS_ONLY <<< "$policy"; then WEB_SCHEME=https; fi
}

find_THIS_HTTP() {
  need THIS_ID WEB_SCHEME
  read_address THIS_HTTP "$THIS_HOST" "dfs.namenode.$WEB_SCHEME-address" "$THIS_ID"
}

find_ACTIVE_HTTP() {
  need ACTIVE_ID ALL_NN_HTTP
  ACTIVE_HTTP=$(counterpart "$ACTIVE_ID" "$NAMENODE_IDS" "$ALL_NN_HTTP")
}

find_ALL_NN_HTTP() {
  local id address all=''
  need WEB_SCHEME
  for id in $(items "$NAMENODE_IDS"); do
    read_address address "$(host_of "$id")" "dfs.namenode.$WEB_SCHEME-address" "$id"
    all+=${all:+,}$address
  done
  ALL_NN_HTTP=$all
}

find_THIS_JN_HTTP() {
  need WEB_SCHEME
  read_address THIS_JN_HTTP "$THIS_HOST" "dfs.journalnode.$WEB_SCHEME-address"
}

find_THIS_DN_HTTP() {
  need WEB_SCHEME
  read_address THIS_DN_HTTP "$THIS_HOST" "dfs.datanode.$WEB_SCHEME.address"
}

find_THIS_DN_IPC() { read_address THIS_DN_IPC "$THIS_HOST" dfs.datanode.ipc.address; }

# The default of dfs.namenode.edits.dir refers to the name directories of this NameNode, whatever their key's suffix.
find_NAME_DIRS() {
  local names images edits directory all=''
  need THIS_ID
  read_setting names dfs.namenode.name.dir "$THIS_ID"
  read_directories images dfs.namenode.name.dir "$THIS_ID"
  local -a OVERRIDES=(-D "dfs.namenode.name.dir=$(items "$names" | paste -s -d , -)")
  read_directories edits dfs.namenode.edits.dir "$THIS_ID"
  while IFS= read -r directory; do
    must_own "$directory"
    contains "$all" "$directory" || all+=${all:+,}$directory
  done <<< "$(items "$images,$edits")"
  NAME_DIRS=$all IMAGE_DIRS=$images LOCAL_EDITS_DIRS=${edits:-$images}
}

find_NAME_DIR() {
  need NAME_DIRS
  NAME_DIR=$(newest_directory "$IMAGE_DIRS")
}

# A lab maps the paths in Hadoop's options to its host's root by itself.
find_INCOMING_IMAGES() {
  need NAME_DIRS
  local images=,${IMAGE_DIRS//,//incoming,}/incoming edits=,${LOCAL_EDITS_DIRS//,//incoming,}/incoming
  images=${images//,"$HALAB_ROOT"/,} edits=${edits//,"$HALAB_ROOT"/,}
  INCOMING_IMAGES=${images#,} INCOMING_EDITS=${edits#,}
}

find_INCOMING_EDITS() { need INCOMING_IMAGES; }

find_EDITS_DIR() {
  need NAME_DIRS
  EDITS_DIR=$(newest_directory "$LOCAL_EDITS_DIRS")
}

find_JOURNAL_DIR() {
  local directory
  need SHARED_EDITS
  read_setting directory dfs.journalnode.edits.dir
  [[ $directory == /* ]] || stop "dfs.journalnode.edits.dir is \"$directory\", but a JournalNode needs an absolute path."
  JOURNAL_DIR=$(on_this_host "$directory/${SHARED_EDITS##*/}")
  must_own "$JOURNAL_DIR"
}

find_DATA_DIRS() { read_directories DATA_DIRS dfs.datanode.data.dir; }

find_DATA_DIR() {
  need DATA_DIRS
  while IFS= read -r DATA_DIR; do
    [[ ! -r $DATA_DIR/current/VERSION ]] || return 0
  done <<< "$(items "$DATA_DIRS")"
  stop "No directory of dfs.datanode.data.dir can be read: $DATA_DIRS"
}

find_ZK_DATA_DIR() {
  local directory file=$ZOO_CFG key value
  for directory in "$ZOOCFGDIR" "$(dirname "$(readlink -f "$(type -P zkServer.sh)")")"/../{conf,etc/zookeeper}; do
    [[ -n $file || ! -r $directory/${ZOOCFG:-zoo.cfg} ]] || file=$directory/${ZOOCFG:-zoo.cfg}
  done
  [[ -r $file ]] || lacks ZOO_CFG 'The configuration of zkServer.sh was not found.'
  for key in dataDir dataLogDir; do
    value=$(sed -nE "s/[[:space:]]+\$//; s/^[[:space:]]*${key}[[:space:]]*[=: ][[:space:]]*//p" "$file" | tail -n 1)
    [[ -n $value || $key == dataDir ]] || continue
    [[ $value == /* && $value != *\\* ]] || stop "$key in $file must be an absolute path without escapes."
    ZK_LOG_DIR=$(on_this_host "$value")
    must_own "$ZK_LOG_DIR"
    [[ $key != dataDir ]] || ZK_DATA_DIR=$ZK_LOG_DIR
  done
}

find_ZK_LOG_DIR() { need ZK_DATA_DIR; }

find_THIS_NEW_RPC() {
  need THIS_ID NEW_RPCS
  THIS_NEW_RPC=$(counterpart "$THIS_ID" "$NAMENODE_IDS" "$NEW_RPCS")
  [[ $THIS_NEW_RPC == ?*:?* ]] || usage_error "NEW_RPCS has no host:port for $THIS_ID." "$(meaning_of NEW_RPCS)"
}

find_NEW_SHARED_EDITS() {
  need SHARED_EDITS JN_HOST NEW_HOST
  NEW_SHARED_EDITS=$(sed -E "s/([/;] *)${JN_HOST//./[.]}( *[:;/])/\\1$NEW_HOST\\2/" <<< "$SHARED_EDITS")
}

find_ACTIVE_ID() {
  local ids
  read_states
  ids=$(ids_in_state active)
  [[ -n $ids && $ids != *,* ]] || lacks ACTIVE_ID "There is no single active NameNode: $STATES."
  keep ACTIVE_ID "$ids"
}

find_STANDBY_ID() {
  local ids
  need ACTIVE_ID
  read_states
  ids=$(ids_in_state standby),$(ids_in_state unreachable),$NAMENODE_IDS
  keep STANDBY_ID "$(items "$ids" | grep -vFx -m 1 "$ACTIVE_ID")"
}

# A NameNode that does not answer may be meant to be an observer, unless it is the only other one.
find_OBSERVER_IDS() {
  [[ $NAMENODE_IDS == *,*,* ]] || { keep OBSERVER_IDS '' && return 0; }
  read_states
  [[ $STATES != *' unreachable'* ]] || lacks OBSERVER_IDS "A NameNode that does not answer may be an observer: $STATES."
  keep OBSERVER_IDS "$(ids_in_state observer)"
}

find_GOOD_JN_HOST() { keep GOOD_JN_HOST "$(items "$JOURNALNODE_HOSTS" | grep -vFx -m 1 "$JN_HOST")"; }

find_NEW_RPC() {
  local address
  need NEW_HOST
  read_setting address dfs.namenode.rpc-address "${NAMENODE_IDS%%,*}"
  keep NEW_RPC "$NEW_HOST:${address##*:}"
}

find_NEW_HTTP() {
  local address
  need NEW_HOST
  read_setting address dfs.namenode.http-address "${NAMENODE_IDS%%,*}"
  keep NEW_HTTP "$NEW_HOST:${address##*:}"
}

find_OLD_VERSION() {
  local version bean=Hadoop:service=NameNode,name=NameNodeInfo::SoftwareVersion
  need ALL_NN_HTTP
  version=$(curl -fsS "$WEB_SCHEME://${ALL_NN_HTTP%%,*}/jmx?get=$bean" 2> "$WORK/err" | grep '"SoftwareVersion"' | cut -d '"' -f 4)
  [[ -n $version ]] || stop "${ALL_NN_HTTP%%,*} did not report its version." "$(< "$WORK/err")"
  keep OLD_VERSION "$version"
}

find_KEY() { KEY='' VALUE=''; }

find_MISSING_BLOCKS() { MISSING_BLOCKS=0; }

find_BACKUP_DIR() { keep BACKUP_DIR "$HOME/runbook-backup"; }
