# The startup file of a live lesson's shell. It reports each command to the lesson on descriptor 3.
# ~/.bashrc is not read, because it may point HADOOP_CONF_DIR or PATH at a real cluster.
. "$BASH_ENV"
unset HALAB_LESSON_CHANNEL
# The user's history file is not used.
HISTFILE=/dev/null HISTSIZE=1000
# A stray Ctrl-D would stop the cluster.
IGNOREEOF=2

_lesson_homes=${HADOOP_HOME%/*/*}
_lesson_logins=() _lesson_directories=()
_lesson_id=0 _lesson_request=task _lesson_entry=

function _lesson_report {
  local status=$? request=$_lesson_request entry line= answer
  # Tutorials often source /etc/profile, which may select a real Hadoop installation.
  builtin . "$_lesson_homes/$HALAB_HOST/variables"
  PS1='[$HALAB_PROMPT]\$ '
  # Commands are taken from the history, so it must record all of them.
  unset HISTCONTROL HISTIGNORE
  entry=$(HISTTIMEFORMAT= history 1)
  [[ $entry != "$_lesson_entry" && $entry =~ ^\ *[0-9]+\*?\ +(.*) ]] && line=${BASH_REMATCH[1]//$'\n'/ }
  _lesson_entry=$entry _lesson_request=check _lesson_id=$((_lesson_id + 1))
  printf '%s\n' "$_lesson_id $request ${COLUMNS:-80} $status $HALAB_HOST $line" >&3
  # After Ctrl-C, the answer to an earlier report may come first.
  while read -r -u 3 answer; do [[ $answer == "$_lesson_id" ]] && return; done
}
declare -r +x PROMPT_COMMAND=_lesson_report

function hint { _lesson_request=hint; }
function task { _lesson_request=task; }
function verify { _lesson_request=verify; }
function answer { _lesson_request=answer=${1//[[:space:]]/}; }
# Bash ignores the first exit while there are stopped jobs.
function quit { builtin exit 0 2> /dev/null; builtin exit 0 2> /dev/null; }
function restart { _lesson_request=restart; _lesson_report; quit; }

# On a blank host, the function `.` would read the current host's file in place of another's.
function _lesson_enter { builtin . "$_lesson_homes/$1/variables" && _halab_read_table && builtin cd "$HALAB_ROOT"; }

# A login stays in this shell, which keeps the history and the lesson's commands.
function ssh {
  if [[ $# == 1 && -f $_lesson_homes/${1#*@}/variables && $BASH_SUBSHELL == 0 && /dev/fd/0 -ef /dev/fd/4 ]]; then
    _lesson_logins=("$HALAB_HOST" "${_lesson_logins[@]}")
    _lesson_directories=("$PWD" "${_lesson_directories[@]}")
    _lesson_enter "${1#*@}"
  else command ssh "$@"; fi
}
# The original input, to tell a login from `ssh m2 < script`.
exec 4<&0

function exit {
  ((BASH_SUBSHELL == 0)) || builtin exit "$@"
  if ((${#_lesson_logins[@]} == 0)); then _lesson_request=exit
  else
    _lesson_enter "${_lesson_logins[0]}" && builtin cd "${_lesson_directories[0]}"
    _lesson_logins=("${_lesson_logins[@]:1}") _lesson_directories=("${_lesson_directories[@]:1}")
  fi
}
function logout { exit; }
