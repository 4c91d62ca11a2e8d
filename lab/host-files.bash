# Part of host.bash: commands and file tests that find a lab host's files. An absolute path that this machine has is
# never changed.

# Prints the lab's counterpart of a path below an installation of Hadoop or ZooKeeper. With a second argument, the
# installation's own directory does not count, because a data directory such as /data/hadoop looks the same. The
# subshell protects the caller's BASH_REMATCH.
function _halab_installed {
  (
    installed='/[^/]*(hadoop|zookeeper)[^/]*(/(bin|conf|etc|logs|sbin)(/.*)?|/?)$'
    [[ $1 =~ $installed && ($# == 1 || -n ${BASH_REMATCH[3]-}) ]] || exit 0
    if [[ ${BASH_REMATCH[1]} == hadoop ]]; then echo "$HADOOP_HOME${BASH_REMATCH[2]}"
    else echo "$ZOOKEEPER_HOME${BASH_REMATCH[2]}"; fi
  )
}

# Runs a command with its paths replaced.
function _halab_here {
  local name=$1 word here installed IFS= before= has_pattern=
  local -a words=() found
  shift
  # Some directories of an installation are links to the user's own files.
  if [[ -n ${HALAB_REMOTE-} && $name == rm && $(pwd -P)/ != "$(builtin cd "$HALAB_DIR" && pwd -P)"/* ]]; then
    echo "rm: refusing to remove files in $PWD from another host" >&2
    return 1
  fi
  for word; do
    found=("$word") here=$word installed=
    # Who came by ssh means another disk, and clears nothing away from this one.
    case ${HALAB_REMOTE:+remote}:$name in remote:cd | remote:mkdir | remote:rm) here= ;; esac
    # The pattern of grep and the expression of find are not paths.
    if [[ $name == grep && $word != -* && ($before == -e || -z $has_pattern && $before != -[ABCm]) ]]; then
      has_pattern=1
    elif [[ $name == find && ($before == -*name || $before == -*path || $before == -*regex) ]]; then :
    elif [[ $word == /* && ! ($here && -e $here) ]]; then
      # Without quotes: a pattern that matches nothing here may match there.
      found=($HALAB_ROOT$word)
      if [[ ($name == cd || ! -e ${found[0]}) && ($word == *hadoop* || $word == *zookeeper*) ]]; then
        case $name in
          # Nothing of an installation is cleared away: it is the lab's own.
          find | mkdir | rm) ;;
          cd | du | ls) installed=$(_halab_installed "$word") ;;
          *) installed=$(_halab_installed "$word" below) ;;
        esac
        [[ -z $installed ]] || found=($installed)
      fi
      [[ -z $here || -e ${found[0]} ]] || found=("$word")
    fi
    words+=("${found[@]}") before=$word
  done
  unset IFS
  command "$name" ${words[@]+"${words[@]}"}
}
for _halab_name in cat cd cmp diff du file find grep head less ls md5sum more rm sha256sum stat tail tree wc \
  ${HALAB_REMOTE:+mkdir}; do
  # Somebody's own function stays.
  declare -F "$_halab_name" > /dev/null || eval "function $_halab_name { _halab_here $_halab_name \"\$@\"; }"
done

# Runs the builtin `test` or `[` with the operands of its file tests replaced. `[[` is syntax, and cannot be wrapped.
function _halab_test {
  local -a _halab_words=()
  local _halab_before= _halab_path
  while (($# > 0)); do
    _halab_path=
    if [[ $1 == /* && ! -e $1 && ! -L $1 ]]; then
      case $_halab_before:${2-} in
        -[bcdefghkprsuwxGLNOS]:* | -nt:* | -ot:* | -ef:* | *:-nt | *:-ot | *:-ef)
          _halab_path=$HALAB_ROOT$1
          if [[ ! -e $_halab_path && ($1 == *hadoop* || $1 == *zookeeper*) ]]; then
            _halab_path=$(_halab_installed "$1" below)
          fi
          ;;
      esac
    fi
    _halab_words+=("${_halab_path:-$1}") _halab_before=$1
    shift
  done
  builtin "${_halab_words[@]}"
}
function test { _halab_test test "$@"; }
function [ { _halab_test [ "$@"; }
