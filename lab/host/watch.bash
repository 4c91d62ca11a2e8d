# The last part of host.bash. Bash reports no change of a variable, so the rule of search-path.bash has two parts:
#   - Bash finds a guarded program only as the lab's link, which restores the PATH for what it starts.
#   - Traps restore the PATH for all other programs, such as interpreters.
_halab_guarded= _halab_second= _halab_runs=() _halab_has_read= _halab_is_hiding=${_halab_options//[!v]/}${-//[!T]/}
{ read -r _halab_guarded < "${HALAB_COMMANDS-}/.guarded"; } 2> /dev/null || :
# shellcheck disable=SC2086
[[ -z $_halab_guarded ]] || printf -v EXECIGNORE '*[!+]/%s:' $_halab_guarded

function command_not_found_handle {
  _halab_keep_path
  ! type -P -- "$1" > /dev/null || exec -- "$@" 2>&217 217>&-
  _halab_error "$1: command not found"
  [[ -z ${HALAB_BLANK-} || $1 != xsync ]] || _halab_explain_xsync "${2-PATH}" >&217
  exit 127
} 217>&2 2> /dev/null

# Runs before each command.
function _halab_check {
  _halab_follow_profile
  _halab_keep_path
  ((BASH_VERSINFO[0] < 4)) || return 0
  # Bash 3.2, which macOS has, lacks EXECIGNORE. Functions take its place where the DEBUG trap cannot help.
  # shellcheck disable=SC2086
  case $BASH_COMMAND in *PATH=*' '* | 'trap '*DEBUG*) _halab_define _halab_run_program $_halab_guarded ;; esac
  _halab_restore_late
}

function _halab_returned {
  ! _halab_reads_profile || _halab_restore
  _halab_follow_profile
  _halab_keep_path
}

# _halab_watch LINE: the DEBUG trap of a script. With `set -T`, it also runs in functions and subshells.
# It hides before a command that could notice it, and in a busy loop, which it would make ten times as slow.
function _halab_watch {
  [[ ${BASH_SOURCE[1]-} != "$_halab_lab"/host* ]] || return 0
  [[ -n $_halab_has_read ]] || _halab_read_script
  _halab_check
  ((SECONDS == _halab_second)) || _halab_second=$SECONDS _halab_runs=()
  [[ -n $_halab_is_hiding ]] || case $((++_halab_runs[$1])):${BASH_COMMAND%% -- *} in
    *:'trap '*DEBUG* | *:'trap '*RETURN* | *:'set '*[Tv]* | *functrace* | *extdebug* | *BASH_XTRACEFD* | 50:*)
      set +T
      _halab_is_hiding=1
      ;;
    *'$-'* | *'${-'*) set +T ;;
    *) set -T ;;
  esac
  # Over ssh, it must still follow the user's profiles.
  [[ -z $_halab_is_hiding || -n ${HALAB_REMOTE-}$_halab_left || $BASH_VERSION == 3.* ]] || trap - DEBUG
}
declare -ft _halab_watch

function _halab_typed {
  # The links at the front of the PATH would lead nowhere, and the machine's programs would run.
  [[ -f $_halab_lab/host-program.bash ]] || { echo "halab: closing this shell, because $_halab_lab is gone"; exit 126; }
  [[ -z ${HALAB_BLANK-} || -n $_halab_rewrites ]] || ! _halab_needs_rewrite "$BASH_COMMAND" || builtin kill -INT $$
  _halab_adopt_all "$BASH_COMMAND"
  _halab_check
}

# The last argument of a trap restores $_, and its redirection hides it from `set -x`.
trap '{ _halab_returned "$_" || : "$_"; } 2> /dev/null' RETURN
if [[ $- != *i* ]]; then
  [[ -n $_halab_is_hiding ]] || set -T
  trap '{ _halab_watch $LINENO "$_" || : "$_"; } 2> /dev/null' DEBUG
elif [[ -z $(trap -p DEBUG) ]]; then trap '{ _halab_typed "$_" || : "$_"; } 2> /dev/null' DEBUG; fi
