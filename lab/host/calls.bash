# Part of host.bash: commands that are called by their path, as /opt/hadoop/bin/hdfs or /bin/cp.
# Bash looks for a function before it looks for a file, so each such path in a script gets a function.

# These run the lab's program of the same name. The second also tells it the path, which a wrapper then runs.
function _halab_run_by_name { local IFS=' '; _halab_run_program "${1##*/}" "${@:2}"; }
function _halab_run_wrapped { HALAB_PROGRAM=$1 _halab_run_by_name "$@"; }

# What the path of one of Hadoop's commands names is known only when it is called.
function _halab_run_installed {
  if [[ -e $1 && -z ${HALAB_REMOTE-} ]]; then _halab_run_program "$@"; else _halab_run_wrapped "$@"; fi
}

function _halab_run_manager {
  if _halab_manages "$@"; then _halab_node manage "$@"; else _halab_run_program "$@"; fi
}

function _halab_run_bash {
  local -a _halab_words
  [[ ${1##*/} != bash ]] || shift
  _halab_script_call ${1+"$@"}
  _halab_run_program "${_halab_words[@]}"
}

# Defines the function for this path, if the host has a command of its own for it.
function _halab_adopt {
  local name=${1##*/} link=${HALAB_COMMANDS:-/dev/null}/${1##*/} first= action=_halab_run_wrapped
  [[ $1 != *[!A-Za-z0-9_.+@/-]* && -n $name ]] || return 0
  if [[ $1 == /*bin/"$name" && " jps ${HALAB_EXIT_COMMANDS-} " == *" $name "* ]]; then action=_halab_run_by_name
  elif [[ $link -ef $_halab_lab/hosts-bin/sftp && -f $1 && -x $1 ]]; then :
  elif [[ " ${HALAB_EXIT_COMMANDS-} " == *" $name "* && -f $1 && -x $1 ]]; then action=_halab_run_by_name
  elif [[ $1 == *bin/"$name" && (-f $_halab_lab/bin/$name || $link -ef $_halab_lab/hosts-bin/yarn) ]]; then
    action=_halab_run_installed
  elif [[ $1 == /*bin/* || $1 == /etc/* ]] && _halab_manages "$1"; then action=_halab_run_manager
  elif [[ ' /bin /sbin /usr/bin /usr/sbin ' == *" ${1%/*} "* && -x $link ]]; then :
  elif [[ ${1#/usr} == /bin/bash ]]; then action=_halab_run_bash
  # Linux has its programs in both directories. macOS has /bin/bash and /usr/bin/true.
  elif [[ ' /bin /usr/bin ' == *" ${1%/*} "* && ! -e $1 && (-x /bin/$name || -x /usr/bin/$name) ]]; then :
  elif [[ -n ${HALAB_REMOTE-}${HALAB_LOGIN-} && $1 == /* ]] &&
    { [[ -f $HALAB_ROOT$1 ]] || { _halab_mounted "$1" && [[ -f $_halab_source ]]; }; }; then
    # A script that was copied to this host, or is mounted there.
    action=_halab_run_bash
  elif [[ -f $1 && -x $1 && -r $1 ]] && read -r -n 12 first < "$1" && [[ $first == '#!/bin/sh' ]]; then
    # Dash reads no startup file, so its cd and test would miss the host's files. On Red Hat systems, sh is bash.
    action=_halab_run_bash
  else return 0; fi
  _halab_define "$action" "$1"
}

# Adopts each path in a text. One may begin with a variable from the environment or from an assignment in the text.
function _halab_adopt_all {
  local IFS=$' \t\n;&|()`"\'<>' word name value assigned= options=$-
  [[ $1 == */* ]] || return 0
  set -f
  # Not the positional parameters, which bash 3.2 copies for each call of a function.
  # shellcheck disable=SC2206
  local -a words=($1)
  set --
  [[ $options == *f* ]] || set +f
  for word in "${words[@]}"; do
    case $assigned$word in
      *=) [[ $word == *[!A-Za-z0-9_=]* ]] || { assigned=$word; continue; } ;;
      [A-Za-z_]*=/*)
        word=$assigned$word name=${word%%=*}
        [[ $name == *[!A-Za-z0-9_]* ]] || local "_halab_value_$name=${word#*=}"
        _halab_adopt "${word#*=}"
        ;;
    esac
    assigned=
    case $word in
      \$[A-Za-z_\{]*/*)
        name=${word%%/*} name=${name//[\$\{\}]/} value=_halab_value_$name
        [[ $name == [!A-Za-z_]* || $name == *[!A-Za-z0-9_]* ]] || _halab_adopt "${!value-${!name-}}/${word#*/}"
        ;;
      */*) _halab_adopt "$word" ;;
    esac
  done
}

# Older releases of bash set $0 to the script only after they have read the startup file, so the DEBUG trap calls this.
function _halab_read_script {
  local text="${BASH_EXECUTION_STRING-} $0"
  [[ -n ${BASH_EXECUTION_STRING-} || ! -f $0 || ! -r $0 || $0 -ef $BASH ]] || text=$(< "$0")
  _halab_has_read=1
  case $BASH_VERSION:$text in 3.*PIPESTATUS*) _halab_limits=v ;; 3.*profile* | 3.*bashrc*) _halab_needs_trap=1 ;; esac
  _halab_adopt_all "$text"
}

# A script may compute these paths. Every bash defines them all, so their functions are shorter than _halab_define's.
for _halab_name in $_halab_managers ifconfig ip route sysctl; do
  printf -v _halab_rest 'function %s { ({ set +ETx; } 2> /dev/null; _halab_run_manager $FUNCNAME "$@"); };' \
    {,{/usr,}/{s,}bin/}"$_halab_name"
  eval "$_halab_rest"
done
for _halab_name in ${HALAB_EXIT_COMMANDS-}; do _halab_define _halab_run_by_name "/usr/bin/$_halab_name"; done
_halab_define _halab_run_bash bash
