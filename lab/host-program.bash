#!/bin/bash -p
# Runs in place of each system program on a lab host, through the links in $HALAB_COMMANDS, and so also for sh, env and
# xargs. It replaces the paths among the arguments, and then becomes the program. With -p, bash reads no BASH_ENV.
_halab_name=${0##*/} _halab_file= _halab_cwd= _halab_lab=${HALAB_SCRIPTS-}
[[ -n $_halab_lab ]] || { _halab_lab=$(command -p readlink "$0"); _halab_lab=${_halab_lab%/*}; }

function _halab_load {
  [[ -s $_halab_lab/host/$1.bash ]] && . "$_halab_lab/host/$1.bash" && return
  echo "$_halab_name: refused, because $_halab_lab/host/$1.bash does not load" >&2
  exit 126
}

# Without BASH_ENV, the lab has chosen the PATH for the machine's program (src/tools/hosts/lab-exit.ts).
[[ -z ${BASH_ENV-} ]] || { _halab_load search-path; _halab_keep_path; }
# A script has called the program by this path, perhaps from its own wrapper of it.
[[ ${HALAB_PROGRAM-} != */"$_halab_name" || ! -x $HALAB_PROGRAM ]] || _halab_file=$HALAB_PROGRAM
_halab_called=${_halab_file:-$_halab_name} _halab_rest=$PATH: HALAB_PROGRAM=
while [[ -n $_halab_rest && -z $_halab_file ]]; do
  _halab_file=${_halab_rest%%:*}/$_halab_name _halab_rest=${_halab_rest#*:}
  # The PATH may also have another lab's links, or a script's own wrapper that is now calling the next program.
  [[ -f $_halab_file && -x $_halab_file && $_halab_file != */.commands-*/* ]] || _halab_file=
  [[ ${HALAB_WRAPPERS-} != *":$_halab_file:"* || $_halab_file == */hosts-bin/* ]] || _halab_file=
done
[[ :${HALAB_START_PATH:-$PATH}: == *":${_halab_file%/*}:"* ]] || export HALAB_WRAPPERS+=:$_halab_file:

function _halab_exec {
  [[ -n $_halab_file ]] || { echo "$_halab_name: command not found" >&2; exit 127; }
  [[ -z $_halab_cwd ]] || { [[ -d $_halab_cwd ]] || command -p mkdir -p "$_halab_cwd"; cd "$_halab_cwd" || exit; }
  case $_halab_name in
    rm) _halab_load trash; _halab_trash_rm "$@" ;;
    find) [[ " $* " != *' -delete '* ]] || { _halab_load trash; _halab_trash_find "$@"; } ;;
    cp | dd | install | ln | mkdir | mv | sed | ssh-keygen | tee | touch | truncate)
      [[ -z ${HALAB_WRITABLE-} || $# == 0 ]] || { _halab_load denied; _halab_run_if_denied "$@"; }
      ;;
  esac
  exec -a "$_halab_called" "$_halab_file" "$@"
}

# A launcher's command has its own link.
[[ $_halab_name != env ]] || set -- "${@/#PATH=/PATH=${_halab_front-}}"
[[ $0 != *launchers+/* ]] || _halab_exec "$@"
_halab_load machine
! _halab_manages "$_halab_name" "$@" || { _halab_node manage "$_halab_name" "$@"; exit; }
# The lab's scp and rsync resolve their paths themselves.
[[ -n ${HALAB_ROOT-} && -n ${HALAB_SCRIPTS-} && $_halab_file != */hosts-bin/* ]] || _halab_exec "$@"
case $_halab_name in
  # These open no file, and scripts call them often.
  id | seq | sleep | tr | uname | whoami) _halab_exec "$@" ;;
  # One user owns all files of a blank host, under any name.
  chgrp | chown) [[ -z ${HALAB_BLANK-} ]] || exit 0 ;;
  kill) [[ -z ${HALAB_REMOTE-} ]] || _halab_node kill "$@" || exit; _halab_exec "$@" ;;
  sh) _halab_load paths; _halab_load scripts; _halab_script_call "$@"; exec "${_halab_words[@]}" ;;
esac

_halab_load plain
_halab_classify "$@"
_halab_exec_if_plain "$@"

_halab_load paths
_halab_load arguments
! _halab_changes || _halab_load parents
if ! _halab_read_table; then
  ! _halab_changes || _halab_stop "the lab in $HALAB_DIR is gone or damaged" 'Leave this shell, and open a new one.'
  _halab_exec "$@"
fi
_halab_load logs
_halab_link_logs

# The working directory may be the machine's although its name is the host's.
if [[ -z $_halab_is_clean ]]; then
  ! _halab_changes || _halab_choose_rule .
  _halab_locate . follow
  [[ -z $_halab_moved ]] || _halab_cwd=$_halab_at
fi

_halab_words=()
case $_halab_name in
  find) _halab_find_arguments "$@" ;;
  tar | bsdtar) _halab_load tar; _halab_tar_arguments "$@" ;;
  *) _halab_arguments "$@" ;;
esac

if _halab_changes; then
  _halab_place_new
  _halab_check_removal
  case $_halab_name in
    cp | install | ln | mv | rsync | scp) _halab_load copies; _halab_copy ;;
    tar | bsdtar) _halab_announce_new ;;
    *) _halab_check_parents; _halab_announce_new ;;
  esac
elif [[ $_halab_name == tail && " $* " == *' -F '* ]]; then _halab_follow_logs; fi
_halab_exec "${_halab_words[@]}"
