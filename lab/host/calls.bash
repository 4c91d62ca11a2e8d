# Part of host.bash: commands that are called by their path, as /opt/hadoop/bin/hdfs or /bin/cp.
# Bash looks for a function before it looks for a file, so each such path in a script gets a function.

# Runs the lab's program of the same name.
function _halab_run_by_name { _halab_run_program "${1##*/}" "${@:2}"; }
function _halab_run_wrapped { HALAB_PROGRAM=$1 _halab_run_by_name "$@"; }

# What the path of one of Hadoop's commands names is known only when it is called.
function _halab_run_installed {
  if [[ -e $1 && -z ${HALAB_REMOTE-} && $1 != */jps ]]; then _halab_run_program "$@"
  else HALAB_PROGRAM=$1 _halab_run_by_name "$@"; fi
}

function _halab_run_manager {
  if _halab_manages "$@"; then _halab_manage "$@" 2>&217 217>&-; else _halab_run_program "$@"; fi
}

function _halab_run_bash {
  local -a _halab_words
  _halab_script_call "${@:2}"
  _halab_run_program "${_halab_words[@]}"
}
function _halab_run_script { _halab_run_bash bash "$@"; }

# Defines the function for this path, if the host has a command of its own for it.
function _halab_adopt {
  local name=${1##*/} first= action=_halab_run_by_name
  [[ $1 != *[!A-Za-z0-9_.+@/-]* && -n $name ]] || return 0
  if [[ $1 == *bin/"$name" && (-f $_halab_lab/bin/$name || ${HALAB_COMMANDS-}/$name -ef $_halab_lab/hosts-bin/yarn) ]]; then
    [[ $1 != /* || ! -e $1 || -n ${HALAB_REMOTE-} || $name == jps ]] || return 0
    action=_halab_run_installed
  elif [[ ${1#/usr} == /bin/bash ]]; then action=_halab_run_bash
  elif [[ $1 == /etc/*init.d/* || $1 == /*bin/* && " $_halab_services " == *" $name "* ]]; then action=_halab_run_manager
  elif [[ $1 == /*bin/* && " ${HALAB_EXIT_COMMANDS-} " == *" $name "* ]]; then :
  elif [[ ' /bin /sbin /usr/bin /usr/sbin ' == *" ${1%/*} "* && -x ${HALAB_COMMANDS:-/dev/null}/$name ]]; then
    action=_halab_run_wrapped
  elif [[ ' /bin /usr/bin ' == *" ${1%/*} "* && ! -e $1 && (-x /bin/$name || -x /usr/bin/$name) ]]; then
    # Linux has its programs in both directories. macOS has /bin/bash and /usr/bin/true.
    :
  elif [[ -n ${HALAB_REMOTE-}${HALAB_LOGIN-} && $1 == /* ]] &&
    { [[ -f $HALAB_ROOT$1 ]] || { _halab_mounted "$1" && [[ -f $_halab_source ]]; }; }; then
    # A script that was copied to this host, or is mounted there.
    action=_halab_run_script
  elif [[ -f $1 && -x $1 && -r $1 ]] && read -r -n 12 first < "$1" && [[ $first == '#!/bin/sh' ]]; then
    # Dash reads no startup file, so its cd and test would miss the host's files. On Red Hat systems, sh is bash.
    action=_halab_run_script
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
  _halab_adopt_all "$text"
}

# These have functions even if a script computes their paths.
_halab_define _halab_run_bash bash
for _halab_name in $_halab_managers $_halab_tools; do
  _halab_define _halab_run_manager {,/bin/,/sbin/,/usr/bin/,/usr/sbin/}"$_halab_name"
done
_halab_define _halab_run_manager /etc/init.d/{firewalld,iptables,network,networking,ntp,ntpd,ssh,sshd,ufw}
for _halab_name in ${HALAB_EXIT_COMMANDS-}; do _halab_define _halab_run_by_name "/usr/bin/$_halab_name"; done
