# What a path means on a lab host. It is resolved name by name, as the kernel does, and the directories in the host's
# table (src/cluster/paths/table-file.ts) act as mount points. No spelling of a path can therefore pass one of them.
#
# The functions here set these variables:
#   _halab_as     The path as the host knows it, without links and dots. The root is empty
#   _halab_at     Where that is stored
#   _halab_side   machine; host; lab, if it was given as a path in the lab's directory; or new, if nothing has it
#   _halab_moved  Not empty if the kernel would resolve the path to something else
_halab_as= _halab_at= _halab_side= _halab_moved= _halab_links=0 _halab_remote= _halab_mounts=() _halab_volumes=()

# Fails without a table, because no path could be known to be safe.
function _halab_read_table {
  [[ -n ${HALAB_ROOT-} && -n ${HALAB_DIR-} && -n ${HALAB_HOST-} ]] || return 1
  local table=$HALAB_DIR/homes/$HALAB_HOST/paths.bash
  # An earlier release may have started this lab.
  [[ -f $table || ! -f $HALAB_DIR/lab.json ]] ||
    BASH_ENV= HALAB_ROOT= "$HALAB_SCRIPTS/bin/halab" shell --dir "$HALAB_DIR" --paths > /dev/null < /dev/null || :
  _halab_last=('')
  [[ -s $table ]] && . "$table" && [[ -n ${_halab_hosts-} ]]
}

# Succeeds if the path is a storage directory or is inside one.
function _halab_in_storage {
  local each
  for each in "${_halab_storage[@]}"; do [[ $1/ != "$each"/* ]] || return 0; done
  return 1
}

# Succeeds if a storage directory is below the path, and sets _halab_below to it. The source of a mount does not count.
function _halab_above_storage {
  for _halab_below in "${_halab_storage[@]}"; do
    [[ $_halab_below != "$1"/* || ${_halab_volumes[*]-} == *"$_halab_below"* ]] || return 0
  done
  return 1
}

function _halab_exists { [[ -e $1 || -L $1 ]]; }

# Succeeds if the host has a file that is named after a storage directory, such as namenode.bak.
function _halab_has_backup {
  local each
  [[ -e $HALAB_ROOT$_halab_as ]] || return 1
  for each in "${_halab_storage[@]}"; do [[ $_halab_as != "$each"[._-]* ]] || return 0; done
  return 1
}

function _halab_to_host { _halab_side=host _halab_at=$HALAB_ROOT$_halab_as _halab_moved=1; }

# Succeeds if the table knows this directory of the machine, and continues under the name that it has there.
function _halab_recognize {
  local each same=
  for each in "${_halab_known[@]}"; do
    [[ $each != "$_halab_as" ]] || return 0
    [[ -n $same || ! $each -ef $_halab_at ]] || same=$each
  done
  [[ -n $same ]] && _halab_as=$same _halab_at=$same
}

# _halab_step NAME FOLLOW: resolves one more name. With FOLLOW, a link is replaced by its target.
function _halab_step {
  local follow=$2 target at
  case $1 in
    '' | .) return 0 ;;
    ..)
      target=${_halab_as%/*}
      if [[ $_halab_side == machine && -d $_halab_at/.. ]]; then target=$(builtin cd -P "$_halab_at/.." && pwd); fi
      # A directory that the host lacks does not lead back to the machine, where the command would have failed.
      if [[ $_halab_side == host && -z $_halab_remote && ! -d $_halab_at ]]; then _halab_at+=${_halab_as:+/..} _halab_as=$target
      else _halab_walk "$target" follow; fi
      return
      ;;
  esac
  _halab_as+=/$1 _halab_at+=/$1
  [[ $_halab_side == machine && -d $_halab_at && (-n $follow || ! -L $_halab_at) ]] && _halab_recognize && follow=
  [[ $_halab_side == host || -z ${_halab_volumes-} ]] || for ((at = 0; at < ${#_halab_volumes[@]}; at += 2)); do
    [[ $_halab_as != "${_halab_volumes[at]}" ]] || { _halab_moved=1; _halab_walk "${_halab_volumes[at + 1]}" ''; return; }
  done
  if [[ $_halab_side == machine ]]; then
    if [[ $_halab_as == "$HALAB_DIR" ]]; then _halab_side=lab
    elif _halab_in_storage "$_halab_as"; then _halab_to_host; follow=$2
    elif _halab_exists "$_halab_at"; then ! _halab_has_backup || _halab_to_host
    elif _halab_exists "$HALAB_ROOT$_halab_as" || _halab_above_storage "$_halab_as"; then _halab_to_host
    else _halab_side=new; fi
  elif [[ $_halab_side == lab && -n $_halab_remote && $1 != "$HALAB_HOST" && $_halab_hosts == */"$1"/* ]]; then
    # The caller has expanded one of its own variables, such as $HADOOP_HOME.
    case ${_halab_at%/*} in
      "$HALAB_DIR" | "$HALAB_DIR/homes") _halab_at=${_halab_at%/*}/$HALAB_HOST _halab_as=$_halab_at _halab_moved=1 ;;
    esac
  fi
  # An installation keeps the path that the user has given it.
  [[ ! -L $_halab_at ]] || ! _halab_is_installation "$_halab_at" || { _halab_moved=1; return 0; }
  # The kernel also gives up after 40 links.
  [[ -n $follow && -L $_halab_at ]] && ((++_halab_links <= 40)) || return 0
  target=$(command -p readlink "$_halab_at")
  [[ $target == /* ]] || target=${_halab_at%/*}/$target
  _halab_walk "$target" follow
}

# _halab_walk PATH FOLLOW: resolves an absolute path. Over ssh, it never leaves the lab.
function _halab_walk {
  local rest=${1#/} lab
  _halab_as= _halab_at= _halab_side=machine
  for lab in "$HALAB_DIR" "$_halab_real_lab"; do
    [[ $1/ != "$lab"/* ]] || _halab_as=$HALAB_DIR _halab_at=$HALAB_DIR _halab_side=lab rest=${1#"$lab"}
  done
  [[ -z $_halab_remote || $_halab_side == lab ]] || _halab_to_host
  while [[ $rest == */* ]]; do
    _halab_step "${rest%%/*}" follow
    rest=${rest#*/}
  done
  _halab_step "$rest" "$2"
}

# _halab_locate PATH FOLLOW: the same for any path. A long list of files usually has one directory, which is remembered.
function _halab_locate {
  local path=$1
  [[ $path == /* || -z $_halab_remote ]] || path=${_halab_here%/}/$path
  [[ $path == /* ]] || path=${PWD%/}/$path
  [[ $path != "$HALAB_DIR" ]] || path+=/
  _halab_links=0 _halab_moved=
  if [[ ${_halab_last[0]} != "$_halab_remote:${path%/*}" ]]; then
    _halab_walk "${path%/*}" follow
    _halab_last=("$_halab_remote:${path%/*}" "$_halab_as" "$_halab_at" "$_halab_side" "$_halab_moved")
  fi
  _halab_as=${_halab_last[1]} _halab_at=${_halab_last[2]} _halab_side=${_halab_last[3]} _halab_moved=${_halab_last[4]}
  _halab_step "${path##*/}" "$2"
}

# _halab_find PATH: sets _halab_found to what a path or a pattern names, and fails if that is nothing.
function _halab_find {
  local IFS= base= match
  _halab_found=("$1")
  _halab_exists "$1" && return
  [[ $1 != "$HALAB_DIR"/* ]] || base=$HALAB_DIR
  [[ ${1#"$base"} == *[*?[]* ]] || return 1
  _halab_found=()
  # Unlike a bare pattern, compgen ignores the caller's nullglob, failglob and noglob.
  while read -r match; do _halab_found+=("$match"); done < <(compgen -G "${base:+$(printf %q "$base")}${1#"$base"}" |
    command -p sort)
  ((${#_halab_found[@]} > 0)) || { _halab_found=("$1"); return 1; }
}

function _halab_reads { [[ $1 == read || $1 == list ]]; }

# _halab_resolve ACCESS PATH: one attempt of _halab_path. Fails if the result does not exist.
function _halab_resolve {
  local follow=follow _halab_other= end
  [[ $1 != unlink ]] || follow=
  _halab_locate "$2" ''
  # As after `cd /opt/hadoop`, if that directory has the host's storage.
  [[ $2 == /* || $_halab_side != lab || $_halab_at != "$HALAB_ROOT"/* ]] || _halab_as=${_halab_at#"$HALAB_ROOT"}
  if [[ $_halab_as != "$HALAB_DIR"/* ]] && _halab_other_name "$@"; then
    _halab_locate "$_halab_other" ''
    _halab_moved=1
  fi
  if [[ -n $follow && -L $_halab_at ]]; then
    # A link keeps its name, unless the kernel would follow it to something else.
    local link=$_halab_at moved=$_halab_moved
    _halab_locate "$link" follow
    [[ -n $_halab_moved ]] || _halab_at=$link _halab_moved=$moved
  fi
  if [[ $_halab_side == new && $_halab_as == *[*?[]* ]] && _halab_find "$HALAB_ROOT$_halab_as"; then _halab_to_host; fi
  if [[ -z $_halab_moved ]]; then
    _halab_found=("$2")
    [[ -e $2 ]]
    return
  fi
  case $2 in */) end=/ ;; . | .. | */. | */..) end=/. ;; *) end= ;; esac
  [[ -z $follow || -n $end || ! -L $_halab_at ]] || ! _halab_is_installation "$_halab_at" || end=/
  if [[ $_halab_side == machine || $_halab_side == new ]]; then _halab_found=("$_halab_at$end")
  else _halab_find "$_halab_at$end"; fi
}

# _halab_mounted PATH: succeeds if a bind mount of the host's Compose service has this path, and sets _halab_source to
# the machine's. A mount is only read: what a command writes there goes to the host.
function _halab_mounted {
  local at
  local -a _halab_found
  for ((at = 0; at < ${#_halab_mounts[@]}; at += 2)); do
    _halab_source=${_halab_mounts[at + 1]}${1#"${_halab_mounts[at]}"}
    if [[ $1/ == "${_halab_mounts[at]}"/* ]] && ! _halab_in_storage "$1" && _halab_find "$_halab_source"; then return; fi
  done
  return 1
}

# _halab_choose_rule PATH: sets _halab_remote, and _halab_here to the name that the working directory has over ssh.
# After `cd` to a bind mount, bash is in its source. After a login, a path in a mount is resolved as it is over ssh.
function _halab_choose_rule {
  local at target source path=$1
  _halab_remote=${HALAB_REMOTE-} _halab_here=$PWD
  for ((at = 0; at < ${#_halab_mounts[@]}; at += 2)); do
    target=${_halab_mounts[at]} source=${_halab_mounts[at + 1]}
    [[ $PWD/ != "$source"/* || $PWD == "$HALAB_DIR"/* ]] || _halab_here=$target${PWD#"$source"}
    [[ $1 == /* ]] || path=${_halab_here#"$HALAB_ROOT"}/$1
    [[ -z ${HALAB_LOGIN-} || $path/ != "$target"/* ]] || _halab_remote=$HALAB_HOST
  done
}

# _halab_path ACCESS PATH: sets _halab_found to the files that a path or a pattern means. ACCESS is one of:
#   read    The file is not changed. Over ssh, the machine's file is used if the host has none
#   list    The same for a directory, which may also be the root of an installation
#   write   The file is changed or created
#   unlink  The same, but a link is not followed
#   mkdir   A directory is created
#   store   A copy is stored under this name
function _halab_path {
  _halab_choose_rule "$2"
  if [[ ${2%/*} == /dev/fd || ${2%/*} == /dev && ! -d $2 ]]; then
    _halab_found=("$2") _halab_as=$2 _halab_at=$2 _halab_side=device _halab_moved=
    return
  fi
  [[ -z ${HALAB_BLANK-} ]] || _halab_find_installation "$2"
  _halab_resolve "$@" && return
  if [[ -n $_halab_remote ]] && _halab_reads "$1" && _halab_mounted "$_halab_as"; then
    _halab_side=machine _halab_at=$_halab_source _halab_moved=1
    _halab_find "$_halab_source"
    return
  fi
  [[ -n $_halab_remote && $_halab_side == host ]] && _halab_reads "$1" || return 0
  _halab_remote=
  _halab_resolve "$@" || [[ -n $_halab_moved ]] || _halab_find "$2" || :
}

# Before a file is created on the host: the host also has the machine's directories, such as /tmp.
function _halab_provide {
  local _halab_source
  _halab_mounted "$1" || _halab_source=$1
  [[ ! -d $_halab_source/ || -d $HALAB_ROOT$1 ]] || _halab_in_storage "$1" || command -p mkdir -p "$HALAB_ROOT$1"
}

# _halab_announce PROGRAM PLACE: reports once that a local command writes to the lab at a path outside the table.
function _halab_announce {
  local path=${2#"$HALAB_ROOT"}
  [[ -z ${HALAB_REMOTE-}${_halab_announced-} && $2 == "$HALAB_ROOT"/* && $PWD != "$HALAB_ROOT" ]] || return 0
  _halab_in_storage "$path" || _halab_above_storage "$path" && return
  _halab_announced=1 path=${path%/.}
  printf '%s\n' "$1: ${path//[[:cntrl:]]/?} is stored in the lab, on $HALAB_HOST, and a wipe deletes it" >&2
}

. "${BASH_SOURCE[0]%/*}/other-names.bash"
