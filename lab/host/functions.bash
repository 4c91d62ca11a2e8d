# Part of host.bash: the functions that replace a builtin or a program. A script must not notice them, so their trace
# goes to /dev/null, and the script's standard error is descriptor 217 while one runs.

# _halab_define ACTION NAME...: each command NAME runs `ACTION NAME ARGUMENT...`. The user's own function stays.
function _halab_define {
  local name text=
  for name in "${@:2}"; do
    # Only `for` runs without replacing BASH_COMMAND first. `&&` suspends `set -e` and the ERR trap.
    declare -F -- "$name" > /dev/null || text+="function $name {
      for _halab_command in \"\$BASH_COMMAND\"; do _halab_call $1 $name \"\$@\" && for _ in; do :; done; done
    } 217>&2 2> /dev/null;"
  done
  eval "$text"
}

# The script's ERR or EXIT trap may print BASH_COMMAND. So the caller's command becomes the current one again, and a
# DEBUG trap returns before bash expands or runs it. If that trap does not work, the count stays 0.
function _halab_call {
  local - && set +aTx
  _halab_keep_path
  "$@"
  local status=$? _halab_seen=0
  ((status != 0)) || ! trap -p EXIT >&- || return 0
  [[ "$_halab_command " == "$2 "* && $BASH_VERSION != 3.* ]] || return "$status"
  eval "function _halab_again { trap '((++_halab_seen < 2)) || { trap - DEBUG; return $status; }' DEBUG
    ((_halab_seen)) && $_halab_command
  }"
  _halab_again
}

# _halab_error TEXT: prints an error as bash does, with the script's file and line.
function _halab_error {
  local at=0
  while [[ ${BASH_SOURCE[at + 1]-} == "$_halab_lab"/host* ]]; do ((++at)); done
  if [[ $- == *i* ]]; then echo "${0##*/}: $1"
  else echo "${BASH_SOURCE[at + 1]:-$0}: line ${BASH_LINENO[at]}: $1"; fi >&217
}

function _halab_run_program { command "$@" 2>&217 217>&-; }

# Runs cd, pushd, test or `[`. If one fails with a message, repeating it changes nothing and yields the message.
function _halab_builtin {
  builtin "$@" && return
  local status=$? message
  [[ $1 != *d && $status == 1 ]] || message=$(set +x; builtin "$@" 2>&1)
  [[ -z ${message-} ]] || _halab_error "$1: ${message#*"$1: "}"
  return "$status"
}

function _halab_cd {
  local -a _halab_words=("$@") _halab_found
  local _halab_word=${_halab_words[$# - 1]} _halab_enters=1
  if [[ $# -gt 1 && $_halab_word == [!+-]* ]] && _halab_read_table; then
    _halab_path list "$_halab_word"
    _halab_words[$# - 1]=${_halab_found[0]}
  fi
  _halab_builtin "${_halab_words[@]}"
}

# Runs `test` or `[` with the operands of its file tests replaced. `[[` is syntax, and cannot be wrapped.
function _halab_test {
  case " $@ " in *' -'[bcdefghkprstuwxGLNOS]' '* | *' -'[no]t' '* | *' -ef '*) ;; *) _halab_builtin "$@"; return ;; esac
  local -a _halab_words=() _halab_found
  local _halab_before=
  while (($# > 0)); do
    _halab_found=("$1")
    case $_halab_before:$1:${2-} in
      *::* | *:]: | *:=:* | *:==:* | *:!=:*) ;;
      -t:2:*) _halab_found=(217) ;;
      -[bcdefghkprsuwxGLNOS]:* | -nt:* | -ot:* | -ef:* | *:-nt | *:-ot | *:-ef) ! _halab_read_table || _halab_path read "$1" ;;
    esac
    _halab_words+=("${_halab_found[0]}") _halab_before=$1
    shift
  done
  _halab_builtin "${_halab_words[@]}"
}

function _halab_kill { _halab_node "$@" && builtin "$@"; } 2>&217

_halab_define _halab_cd cd pushd
_halab_define _halab_test test '['
[[ -z ${HALAB_REMOTE-} ]] || _halab_define _halab_kill kill
