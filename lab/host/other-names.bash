# Part of paths.bash: the other names of a host's configuration, logs and pid files, such as /opt/hadoop/logs.
# Each function looks at _halab_as, and succeeds if it has set _halab_other to the path in the lab.

# A daemon's pid file, wherever a script expects it. On the machine, such a file would name a real daemon.
function _halab_pid_file {
  local name=${_halab_as##*/} pids=$_halab_home/hadoop/pids
  # A blank host has them in the HADOOP_PID_DIR of its hadoop-env.sh.
  [[ -z ${HALAB_BLANK-} ]] || ! _halab_find "$HALAB_ROOT$_halab_as" || return 1
  case $name in
    zookeeper_server.pid) _halab_other=$_halab_home/zookeeper/$name ;;
    hadoop-*-*node.pid | hadoop-*-zkfc.pid)
      _halab_other="$pids/hadoop-*-${name##*-}"
      [[ ! -e $pids/$name ]] && _halab_find "$_halab_other" || _halab_other=$pids/$name
      ;;
    *) return 1 ;;
  esac
}

# A directory that the user's files name or are in.
function _halab_configured {
  local at name
  for ((at = 0; at < ${#_halab_aliases[@]}; at += 2)); do
    name=${_halab_aliases[at]}
    [[ $_halab_as/ == "$name"/* && (-n $_halab_remote || ! -e $name) ]] || continue
    _halab_other=${_halab_aliases[at + 1]}${_halab_as#"$name"}
    # The user may keep other things beside the configuration.
    ! _halab_reads "$1" || _halab_find "$_halab_other"
    return
  done
  return 1
}

# A path in a directory that is named like an installation of Hadoop or ZooKeeper.
function _halab_installed {
  local path=$_halab_as rest= product whole= part
  while [[ $path == /?* && $path != "${HOME-}" && ${path%/*} != /home ]]; do
    case ${path##*/} in *hadoop*) product=hadoop ;; *zookeeper*) product=zookeeper ;; *) product= ;; esac
    _halab_other=$_halab_home/$product$rest part=${rest#/} part=${part%%/*}
    case $1:$product:$part in
      # /data/hadoop looks the same, so a test for the directory itself does not find the installation.
      list:?*:) [[ $2 != /* || ${path##*/} == *.[A-Za-z]* ]] || whole=$_halab_other ;;
      read:?*:?* | list:?*:?*)
        [[ ' bin conf etc logs sbin ' == *" $part "* ]] && _halab_find "$_halab_other" && return
        ;;
      *:hadoop:etc | *:zookeeper:conf | *:?*:logs)
        [[ -n $_halab_remote || $1 != mkdir && ! -e $path ]] && [[ $1 == store || ! -e $HALAB_ROOT$path/$part ]] && return
        ;;
    esac
    rest=/${path##*/}$rest path=${path%/*}
  done
  _halab_other=$whole
  [[ -n $whole ]]
}

# Where packages and images keep the logs. Some images log to the .out file, and a role has only one log.
function _halab_packaged_log {
  local name=${_halab_as##*/} product
  [[ -n $_halab_remote ]] && _halab_reads "$1" || return
  for product in hadoop zookeeper; do
    [[ $_halab_as == /var/log/"$product"* ]] || continue
    [[ ${_halab_as%/*} != /var/log ]] || name=
    for _halab_other in "$_halab_home/$product/logs/"{"$name","${name%.out}.log"}; do
      ! _halab_find "$_halab_other" || return 0
    done
  done
  return 1
}

function _halab_is_installation {
  [[ -n ${HALAB_BLANK-} && -L $1 && ($1 -ef $_halab_home/hadoop || $1 -ef $_halab_home/zookeeper) ]]
}

# On a blank host, the first use of a path may make one of its directories a link to an installation.
function _halab_find_installation {
  local path=$1 each is_new=${_halab_enters-}
  [[ $path == /* ]] || path=${PWD%/}/$path
  [[ $path != "$HALAB_DIR"/homes/* ]] || return 0
  # The caller may have expanded ~ or $PWD on another host.
  [[ $path != "$HALAB_DIR"/*/* ]] || path=/${path#"$HALAB_DIR"/*/}
  [[ $path == *hadoop* || $path == *zookeeper* || $path == */zk* ]] || return 0
  case $is_new$path/ in 1* | *bin/* | */etc/* | */conf/* | *[0-9].[0-9]*) each=$path ;; *) return 0 ;; esac
  while [[ -n $each ]] && ! _halab_is_installation "$HALAB_ROOT$each"; do each=${each%/*}; done
  ! _halab_in_storage "$path" || is_new=
  [[ -n $each && $path != */..* ]] || _halab_node link-installation "$path" "$is_new" < /dev/null || :
}

# _halab_other_name ACCESS PATH
function _halab_other_name {
  if [[ $1 != store && $_halab_as == *.pid ]] && _halab_pid_file; then return; fi
  [[ $_halab_side != machine ]] && ! _halab_in_storage "$_halab_as" || return 1
  # What a shell has created on the host stays visible.
  [[ $1 == store || ! -e $HALAB_ROOT$_halab_as ]] || return 1
  _halab_configured "$1" || _halab_packaged_log "$1" ||
    { [[ -z ${HALAB_BLANK-} && ($_halab_as == *hadoop* || $_halab_as == *zookeeper*) ]] && _halab_installed "$@"; }
}
