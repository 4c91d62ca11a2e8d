# Part of host-program.bash: finds the paths among a program's arguments, and replaces those that mean the host's files.
# For each word of _halab_words that is a path, these arrays have the results of paths.bash at the same index.
_halab_sides=() _halab_names=() _halab_places=() _halab_keys=()

function _halab_changes { ! _halab_reads "$_halab_access"; }

# Succeeds if a word without a slash is a file name. For other programs it may be anything, as in `id hdfs`.
function _halab_takes_files {
  case $_halab_name in
    *awk | *grep | *sum | cat | chgrp | chmod | chown | cmp | cp | diff | du | find | gunzip | gzip | head | install) ;;
    less | ln | ls | mkdir | mv | rm | rmdir | rsync | sed | stat | tail | tar | tee | touch | tree | truncate | wc) ;;
    *) return 1 ;;
  esac
}

# _halab_add_sibling KEY PATH: does what _halab_add would for a regular file in the directory of the last path, or fails.
function _halab_add_sibling {
  local path=$2 name=${2##*/} at=${#_halab_words[@]}
  [[ $2 == /* ]] || path=${PWD%/}/$2
  [[ ${_halab_last[0]} == "${HALAB_REMOTE-}:${path%/*}" && -z $_halab_cwd && $name != *.pid ]] || return
  [[ ${_halab_last[3]} != machine || ${_halab_storage[*]} != *"${_halab_last[1]}/"* ]] || return
  path=${_halab_last[2]}/$name
  [[ -f $path && ! -L $path ]] || return
  _halab_keys[at]=$1 _halab_sides[at]=${_halab_last[3]} _halab_names[at]=${_halab_last[1]}/$name _halab_places[at]=$path
  [[ $2 == /* || ${_halab_last[3]} != lab || $path != "$HALAB_ROOT"/* ]] || _halab_names[at]=${path#"$HALAB_ROOT"}
  if [[ -n ${_halab_last[4]} ]]; then _halab_words[at]=$1$path; else _halab_words[at]=$1$2; fi
}

# _halab_add KEY PATH: appends a path, or the matches of a pattern. KEY is the option that precedes it in the same word.
function _halab_add {
  local at each
  local -a matches
  _halab_path "$_halab_access" "$2"
  if [[ $_halab_side == host ]] && _halab_changes; then
    if [[ $_halab_name == rm* || $_halab_name == mkdir || ! -d $_halab_as ]] || _halab_in_storage "$_halab_as"; then
      _halab_provide "${_halab_as%/*}"
    else _halab_provide "$_halab_as"; fi
  fi
  # Removing a directory also removes the storage that is mounted from below it.
  # shellcheck disable=SC2053
  [[ $_halab_name != rm ]] || for ((at = 0; at < ${#_halab_volumes[@]}; at += 2)); do
    each=${_halab_volumes[at + 1]}
    [[ ${_halab_volumes[at]}/ != $_halab_as/* || ! -e $each ]] || _halab_words+=("$each")
  done
  # The program will run in the host's directory, where a relative path is right unless it leads elsewhere.
  [[ -z $_halab_cwd || $_halab_at != "$_halab_cwd/${2%/}" && $2 != . ]] || [[ $2 == *[*?[]* ]] || _halab_found=("$2")
  matches=("${_halab_found[@]}")
  for each in "${matches[@]}"; do
    if [[ -n $_halab_moved && ${2#"$HALAB_DIR"} == *[*?[]* ]]; then
      ! _halab_add_sibling "$1" "$each" || continue
      # A match may be a link.
      _halab_path "$_halab_access" "$each"
      each=${_halab_found[0]} _halab_moved=1
    fi
    at=${#_halab_words[@]}
    _halab_words[at]=$1$each _halab_keys[at]=$1
    _halab_sides[at]=$_halab_side _halab_names[at]=$_halab_as _halab_places[at]=$_halab_at
  done
}

# Appends a word that may be or contain a path, as in `of=PATH`, `--option=PATH` and `-oPATH`.
function _halab_add_word {
  [[ $1 == -* || $1 == *[=:]* || $1 != */* && ! -e $1 ]] || ! _halab_add_sibling '' "$1" || return 0
  local key= path
  if [[ -e $1 && $1 != -* ]]; then :
  elif [[ $1 == ?*=?* && ${1%%=*} != *[!a-z-]* ]]; then key=${1%%=*}=
  elif [[ $1 == -[!-]*/?* ]]; then
    # Several options may precede the path.
    key=${1%%[./]*}
    [[ ! -e ${key:2} && $key != -*[!A-Za-z]* ]] || key=${1:0:2}
  fi
  path=${1#"$key"}
  case $path in
    '' | -*) false ;;
    /) _halab_changes ;;
    /*) ;;
    */*) [[ ${path%%/*} != *:* || -e ${path%%/*} ]] ;;
    *) [[ -e $path || -L $path || $key == of= ]] || { [[ -z $key && $path != *:* ]] && _halab_takes_files; } ;;
  esac || { _halab_words+=("$1"); return; }
  _halab_add "$key" "$path"
}

# Only find's first operands and a few of its values are paths.
function _halab_find_arguments {
  local word before= part=paths
  for word; do
    case $part:$word in
      paths:-[EHLPXdsx]) ;;
      command:\; | command:+) part=tests ;;
      *:-exec* | *:-ok*) part=command ;;
      paths:-* | paths:\( | paths:!) part=tests ;;
    esac
    case $part:$before:$word in
      paths:* | tests:-*newer*:* | tests:-samefile:* | tests:-fprint*:* | tests:-fls:*) _halab_add_word "$word" ;;
      tests:-*path:/*)
        _halab_locate "$word" ''
        [[ $_halab_side != host ]] || word=$(printf %q "$HALAB_ROOT")$word
        _halab_words+=("$word")
        ;;
      *) _halab_words+=("$word") ;;
    esac
    before=$word
  done
}

function _halab_arguments {
  local word before= text= is_text sources=0
  # A blank host can copy from the machine. With these options, a source could be changed or mistaken.
  [[ -z ${HALAB_BLANK-} || $_halab_name != cp || " $* " =~ \ -(-|[A-Za-z]*[lsStT]) ]] ||
    for word; do [[ $word == -* ]] || ((++sources)); done
  ! _halab_begins_with_text || text=next
  [[ -z $text ]] || for word; do
    case $_halab_name:$word in
      *:--regexp* | *:--expression* | *:--file | *:--file=* | *:--reference*) text=${text:+given} ;;
      ch*:* | jq:* | *:--* | sed:-i*) ;;
      *:-[ef]* | *:-*[ef]) text=${text:+given} ;;
    esac
  done
  for word; do
    is_text=1
    case $_halab_name:$before in
      *grep:-[ABCm] | *awk:-[Fv] | sort:-t | install:-[gmo]) ;;
      *)
        case $text:$before:$word in
          given:-e:* | given:-[!i-]*e:* | given:*:-e?* | given:*:--regexp=* | given:*:--expression=*) ;;
          next:"$before":[!-]*) text=seen ;;
          *) is_text= ;;
        esac
        ;;
    esac
    if [[ -n $is_text ]]; then _halab_words+=("$word")
    elif [[ $word != -* ]] && ((sources-- > 1)); then _halab_access=read _halab_add_word "$word"
    else _halab_add_word "$word"; fi
    before=$word
  done
}

# A new top-level directory is the host's. So is a backup of the host's files there, or beside one of its directories.
function _halab_place_new {
  local at top is_backup=
  [[ ${_halab_sides[*]} == *new* ]] || return 0
  for at in "${!_halab_sides[@]}"; do
    [[ ${_halab_places[at]}/ != "$HALAB_ROOT"/* ]] || is_backup=${is_backup:-yes}
    [[ ${_halab_sides[at]} != machine || $_halab_name == tar ]] || is_backup=no
  done
  for at in "${!_halab_sides[@]}"; do
    [[ ${_halab_sides[at]} == new ]] || continue
    _halab_as=${_halab_names[at]} top=${_halab_as#/} top=/${top%%/*}
    # Only a copy's target is certain to be a file if it has no slash. The mode of chmod is not.
    [[ ${_halab_words[at]} == */* || ' cp mv mkdir rsync tar ' == *" $_halab_name "* ]] || continue
    if [[ ! -e $top ]]; then [[ $_halab_name == mkdir || $is_backup == yes ]] || continue
    else
      [[ $is_backup == yes && $_halab_name != mkdir && $_halab_name != touch && $_halab_name != tee ]] || continue
      _halab_above_storage "${_halab_as%/*}" && [[ $_halab_around != *":${_halab_as%/*}/"* ]] || continue
      _halab_provide "${_halab_as%/*}"
    fi
    _halab_to_host
    _halab_words[at]=${_halab_keys[at]}$_halab_at _halab_sides[at]=host _halab_places[at]=$_halab_at
  done
}

# Announces a path of the command that does not exist yet, or a directory that it may fill.
function _halab_announce_new {
  local at place
  case $_halab_name in ch* | find | rm | rmdir | unlink) return ;; esac
  for at in "${!_halab_sides[@]}"; do
    place=${_halab_places[at]}
    [[ ! -f $place && ${_halab_names[at]} != "$HALAB_DIR"/* ]] || continue
    [[ ! -e $place || $_halab_name != mkdir && $_halab_name != *tar ]] || continue
    # A word without a slash may be no file name.
    [[ ${_halab_words[at]} == */* ]] || place=${place%/*}/.
    _halab_announce "$_halab_name" "$place"
  done
}
