# Part of host-program.bash: the machine's directories that contain a storage directory. A program that descends from
# one of them finds the machine's storage by itself, so it cannot be redirected. The kernel denies its writes, but not
# a change of modes or times, so it is refused.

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

# _halab_spare_each CHECK: applies one of those checks to each of the machine's paths among the arguments.
function _halab_spare_each {
  local at
  for at in "${!_halab_sides[@]}"; do [[ ${_halab_sides[at]} != machine ]] || "$1" "${_halab_names[at]}"; done
}

function _halab_check_parents {
  case $_halab_name in
    rm) _halab_spare_each _halab_spare_parent ;;
    mkdir | mktemp | touch) ;;
    *) _halab_spare_each _halab_spare_storage ;;
  esac
}

# Refuses an option with which an archiver or rsync would move the user's files into the lab.
function _halab_check_removal {
  case "$_halab_name ${_halab_words[*]} " in
    *' --remove-'*'files '* | 'zip '*'--move '* | 'zip'*' -m'* | 'zip'*' -'[a-z]m* | 'zip'*' -'[a-z][a-z]m*)
      _halab_spare_each _halab_spare_parent
      ! _halab_mixes_sides || _halab_stop 'it could move your files into the lab' 'Copy them without that option.'
      ;;
  esac
}

function _halab_mixes_sides { [[ " ${_halab_sides[*]} " == *' machine '* && " ${_halab_places[*]}" == *" $HALAB_DIR/"* ]]; }
