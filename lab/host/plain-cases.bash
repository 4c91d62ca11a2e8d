# Part of plain.bash: the further conditions for a new name, for mv, and for a command over ssh.

# Succeeds for a path in a directory of the machine, if no rule of paths.bash could apply to it or to a name in it.
function _halab_is_apart {
  local path=$1
  [[ $1 == /* ]] || path=${PWD%/}/$1
  case $path/ in *[*?[=]* | */./* | */../* | *//* | *hadoop* | *zookeeper* | */"${HALAB_DIR##*/}"/*) return 1 ;; esac
  [[ -d ${path%/*} && ! -e $HALAB_ROOT$path && ! -L $HALAB_ROOT$path ]] || return
  [[ "${_halab_storage[*]} ${_halab_aliases[*]} $_halab_real_lab " != */"${path##*/}"[/\ ]* ]] || return
  while [[ -n $path ]]; do
    [[ ! -L $path ]] || return
    path=${path%/*}
  done
}

# Succeeds if the last word is the target, and its directory is such a path.
function _halab_moves_apart {
  local path=${!#} each
  [[ $1 != -[finv] ]] || shift
  [[ $# -gt 1 && " $*" != *' -'* && ! -L $path ]] || return
  [[ $path == /* ]] || path=${PWD%/}/$path
  [[ -d $path ]] || path=${path%/*}
  for each in "${_halab_known[@]}"; do [[ ! $each -ef $path ]] || return; done
  [[ -d $path && $path/ != "$_halab_real_lab"/* ]] && _halab_is_apart "$path"
}

# Succeeds if the command only reads, and each path is either storage or in a top-level directory that the host lacks.
function _halab_reads_as_local {
  local word each absent=// line=$*
  [[ $_halab_access == read || $_halab_access == list ]] || return
  for each in /. // "$HALAB_DIR" "$_halab_real_lab" "${_halab_aliases[@]}" "${_halab_mounts[@]}"; do
    [[ $line != *"$each"* ]] || return
  done
  for word; do
    [[ $word != -* ]] || continue
    for each in "${_halab_storage[@]}"; do [[ $word/ != "$each"/* ]] || continue 2; done
    case $word in *hadoop* | *zookeeper* | [!/]*) return 1 ;; "$absent"/*) continue ;; esac
    absent=${word#/} absent=/${absent%%/*}
    [[ ! -e $HALAB_ROOT$absent && ! -L $HALAB_ROOT$absent ]] || return
  done
}
