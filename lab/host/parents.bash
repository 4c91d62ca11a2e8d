# Part of host-program.bash: the machine's directories that contain a storage directory. A program that descends from
# one of them finds the machine's storage by itself, so it cannot be redirected, only refused.

function _halab_stop {
  printf '%s: refused, because %s\n  %s\n' "$_halab_name" "$1" "$2" >&2
  exit 1
}

function _halab_refuse_parent {
  _halab_stop "${1:-/} contains the storage directory $2" \
    "Name that directory for $HALAB_HOST's data, or your own files one by one."
}

# Refuses a directory below which the machine has storage, under whatever name.
function _halab_spare_storage {
  local each
  [[ -d $1/ ]] || return 0
  for each in "${_halab_storage[@]}"; do
    [[ -e $each ]] || continue
    [[ $each != "$1"/* ]] || _halab_refuse_parent "$1" "$each"
    [[ $_halab_access != unlink || ! -L $1 ]] || continue
    while :; do
      each+=/..
      [[ ! $each -ef $1/ ]] || _halab_refuse_parent "$1" "${each%%/..*}"
      [[ -d $each && ! $each -ef / ]] || break
    done
  done
}

# Refuses to remove such a directory even if it has no storage: the script means the host's data, and would take the
# user's files instead.
function _halab_spare_parent {
  ! _halab_above_storage "$1" || _halab_refuse_parent "$1" "$_halab_below"
  _halab_spare_storage "$1"
}

# Checks every argument, and the working directory of a program that changes files which are not its arguments.
function _halab_check_parents {
  local at
  case $_halab_name in mkdir | mktemp | touch) return ;; esac
  for at in "${!_halab_sides[@]}"; do
    [[ ${_halab_sides[at]} == machine ]] || continue
    if [[ $_halab_name == rm ]]; then _halab_spare_parent "${_halab_names[at]}"
    else _halab_spare_storage "${_halab_names[at]}"; fi
  done
  case "$_halab_name ${_halab_words[*]}" in
    'find '[-\(!]* | 7z* | 'cpio '* | 'git clean'* | 'git stash'* | 'jar '* | 'patch '* | 'pax '* | 'unzip '*)
      [[ -n $_halab_cwd ]] || _halab_spare_storage "${PWD%/}"
      ;;
  esac
}

# Refuses an option with which an archiver or rsync would move the user's files into the lab.
function _halab_check_removal {
  local at
  case "$_halab_name ${_halab_words[*]} " in
    *' --remove-'*'files '* | 'zip '*'--move '* | 'zip'*' -m'* | 'zip'*' -'[a-z]m* | 'zip'*' -'[a-z][a-z]m*) ;;
    *) return ;;
  esac
  for at in "${!_halab_sides[@]}"; do
    [[ ${_halab_sides[at]} == machine ]] || continue
    _halab_spare_parent "${_halab_names[at]}"
    [[ " ${_halab_places[*]}" != *" $HALAB_DIR/"* ]] ||
      _halab_stop "it could move ${_halab_names[at]} into the lab" 'Copy it without the option that removes it.'
  done
}
