# The last part of host.bash. Bash reports no change of a variable, so the rule of search-path.bash has two parts:
#   - Bash finds a guarded program only as the lab's link, which restores the PATH for what it starts.
#   - Traps restore the PATH for all other programs, such as interpreters.
_halab_guarded= _halab_launchers= _halab_second= _halab_runs=() _halab_has_read= _halab_needs_trap= _halab_outer=
_halab_limits=${_halab_flags//[!v]/}${-//[!T]/}
{ read -r _halab_guarded && read -r _halab_launchers; } 2> /dev/null < "${HALAB_COMMANDS-}/.guarded" || :
EXECIGNORE=${_halab_guarded//\//*[!+]/}

function command_not_found_handle {
  { set +aeTvx; } 2> /dev/null
  _halab_keep_path
  [[ ! -f ${HALAB_COMMANDS-}/$1 && $_halab_launchers != */"$1":* ]] || exec /usr/bin/env "PATH=$_halab_search" "$@"
  _halab_error "$1: command not found"
  [[ -z ${HALAB_BLANK-} || $1 != xsync ]] || _halab_node "$@"
  return 127
}

# Also guards env, timeout and the like, for a command whose PATH the traps cannot restore.
function _halab_guard_launchers {
  [[ -n $_halab_launchers && $_halab_front != *launchers+: ]] || return 0
  _halab_front+=$HALAB_COMMANDS/.commands-launchers+: EXECIGNORE+=${_halab_launchers//\//*[!+]/}
  # Bash 3.2, which macOS has, lacks EXECIGNORE.
  ((BASH_VERSINFO[0] > 3)) || eval "_halab_define _halab_run_program ${EXECIGNORE//[*\[\]!+\/:]/ }"
}

function _halab_check {
  case $_halab_limits:$BASH_COMMAND in [!:]* | *PATH=*' '* | *[ry]' PATH'* | *'env '*'$'*) _halab_guard_launchers ;; esac
  _halab_follow_profile
  # The RETURN trap of bash 3.2 does not know which file was read, so the next command restores the variables.
  [[ $BASH_VERSION != 3.* || ${FUNCNAME[*]} == *source* ]] ||
    { _halab_restore_after "$_halab_outer"; _halab_outer=$BASH_COMMAND; }
  _halab_keep_path
}

# Explains a write that the kernel is about to deny. A trap hides the standard error, so it uses descriptor 218.
function _halab_check_writes {
  [[ -n ${HALAB_WRITABLE-} ]] || return 0
  case ${BASH_COMMAND//> \/dev\//} in *'> '* | *'>| '* | *python*/* | *perl*/* | *ruby*/* | *node' -'*/* | *NODE*/*) ;; *) return 0 ;; esac
  local _halab_text=$BASH_COMMAND
  (
    set +aeETvx
    trap - DEBUG ERR RETURN
    builtin . "$_halab_lab/host/denied.bash" && _halab_check_command "$_halab_text" 2>&218
  ) || :
}

function _halab_returned { _halab_restore_after "$BASH_COMMAND"; _halab_check; }

# _halab_watch LINE: the DEBUG trap of a script. With `set -T`, it also runs in functions and subshells.
# _halab_limits gets a T once the script would notice that option. With a v the trap ends, unless profiles need it:
# `set -v` prints it, it makes a busy loop ten times as slow, and in bash 3.2 it resets a library's PIPESTATUS.
function _halab_watch {
  [[ ${BASH_SOURCE[1]-} != "$_halab_lab"/host* ]] || return 0
  local before=$_halab_limits
  [[ -n $_halab_has_read ]] || _halab_read_script
  ((SECONDS == _halab_second)) || _halab_second=$SECONDS _halab_runs=()
  case $((++_halab_runs[$1]))/${HALAB_REMOTE-}$_halab_needs_trap${BASH_VERSION%%.*}:${BASH_COMMAND%% -- *} in
    30/* | */3:'. '* | */3:'source '* | *:'set '*v* | *XTRACEFD* | *:'trap '*[Dd][Ee][Bb]*) _halab_limits=v ;;
    *:'trap '*RETURN* | *:'set '*T* | *functrace* | *extdebug*) _halab_limits=${_halab_limits:-T} ;;
  esac
  [[ -n $before ]] || case $_halab_limits:$BASH_COMMAND in [!:]* | *'$-'* | *'${-'*) set +T ;; *) set -T ;; esac
  _halab_check
  _halab_check_writes
  [[ $_halab_limits != v* || -n ${HALAB_REMOTE-}$_halab_left$_halab_needs_trap ]] || trap - DEBUG
}
declare -ft _halab_watch

# _halab_typed STATUS: the DEBUG trap of an interactive shell. It returns STATUS.
function _halab_typed {
  [[ ${BASH_SOURCE[1]-} != "$_halab_lab"/* && -z ${COMP_LINE-} ]] || return "$1"
  # The links at the front of the PATH would lead nowhere, and the machine's programs would run.
  [[ -f $_halab_lab/host-program.bash ]] || { echo "halab: closing this shell, because $_halab_lab is gone"; exit 126; }
  [[ -z ${HALAB_BLANK-} || -n $_halab_rewrites${FUNCNAME[1]-} ]] || ! _halab_needs_rewrite "$BASH_COMMAND" ||
    builtin kill -INT $$
  _halab_adopt_all "$BASH_COMMAND"
  _halab_check
  _halab_check_writes 218>&1
  return "$1"
}

# _halab_needs_watch TRAP: TRAP is the output of `trap -p DEBUG`. If it is not the lab's, this succeeds and sets
# _halab_trap to the user's text followed by the lab's. With extdebug, the status of the user's text skips a command.
function _halab_needs_watch {
  [[ $1 != *_halab_typed* ]] || return 1
  eval "set -- $1"
  _halab_trap='{ _halab_typed 0 "$_" || : "$_"; } 2> /dev/null'
  [[ ${3:--} == - ]] || _halab_trap=$3$'\n''{ _halab_typed $? "$_" && : "$_"; } 2> /dev/null'
}
# The PROMPT_COMMAND of a lab's shell. In a function, bash would hide the user's trap.
_halab_before_prompt='{ _halab_keep_path; ! _halab_needs_watch "$(trap -p DEBUG)" || trap "$_halab_trap" DEBUG; }'
_halab_before_prompt+=' 2> /dev/null'

# The last argument of a trap restores $_, and its redirection hides it from `set -x`.
trap '{ _halab_returned "$_" || : "$_"; } 2> /dev/null' RETURN
if [[ $- != *i* ]]; then
  [[ -n $_halab_limits ]] || set -T
  # The first redirection fails if the script has closed its standard error.
  _halab_trap='{ _halab_watch $LINENO "$_" || : "$_"; }'
  # shellcheck disable=SC2064
  trap "$_halab_trap 218>&2 2> /dev/null || $_halab_trap 2> /dev/null" DEBUG
else
  _halab_guard_launchers
  [[ -n $(trap -p DEBUG) ]] || set -T
  eval "$_halab_before_prompt"
fi
