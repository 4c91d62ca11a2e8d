# Part of plain.bash: succeeds for a new name in a directory of the machine, if no rule of paths.bash could apply to it.
function _halab_is_unused {
  local path=$1
  [[ $1 == /* ]] || path=${PWD%/}/$1
  case $path in *[*?[=]* | */./* | */../* | *//* | */ | *hadoop* | *zookeeper* | */"${HALAB_DIR##*/}"/*) return 1 ;; esac
  [[ ! -e $path && -d ${path%/*} && ! -e $HALAB_ROOT$path && ! -L $HALAB_ROOT$path ]] || return
  [[ "${_halab_storage[*]} ${_halab_aliases[*]} " != */"${path##*/}"[/\ ]* ]] || return
  while [[ -n $path ]]; do
    [[ ! -L $path ]] || return
    path=${path%/*}
  done
}
