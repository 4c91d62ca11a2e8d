# Part of host.bash: the functions that replace a builtin or a program. A script's trace and traps must not show them.

# _halab_define ACTION NAME...: each command NAME runs `ACTION NAME ARGUMENT...`. The user's own function stays.
function _halab_define {
  local IFS=' ' name text=
  for name in "${@:2}"; do
    # Only `for` runs without replacing BASH_COMMAND first. `&&` suspends `set -e` and the ERR trap.
    declare -F -- "$name" &> /dev/null || text+="function $name {
      for _halab_command in \"\$BASH_COMMAND\"; do local _halab_flags=\${-//[!aETvx]/}; set +aETvx; done 2> /dev/null
      $1 $name \"\$@\" && :
      _halab_return \$? $name 2> /dev/null && for _ in; do :; done
    };"
  done
  eval "$text"
}

# The script's ERR or EXIT trap may print BASH_COMMAND. So the caller's command becomes the current one again, and a
# DEBUG trap returns before bash expands or runs it. If that trap does not work, the count stays 0.
function _halab_return {
  [[ -z $_halab_flags ]] || set "-$_halab_flags"
  [[ $1 != 0 ]] || ! trap -p EXIT >&- || return 0
  [[ "$_halab_command " == "$2 "* ]] && local - _halab_seen=0 && set +aT || return "$1"
  eval "function _halab_again { trap '((++_halab_seen < 2)) || { trap - DEBUG; return $1; }' DEBUG
    ((_halab_seen)) && $_halab_command
  }"
  _halab_again
}

# _halab_error TEXT: prints an error as bash does, with the script's file and line.
function _halab_error {
  local at=0
  while [[ ${BASH_SOURCE[at + 1]-} == "$_halab_lab"/host* ]]; do ((++at)); done
  if [[ $- == *i* ]]; then echo "${0##*/}: $1"
  else echo "${BASH_SOURCE[at + 1]:-$0}: line ${BASH_LINENO[at]}: $1"; fi >&2
}

function _halab_run_program { _halab_keep_path; command "$@"; }

# Runs cd, pushd, test or `[`. If one fails with a message, repeating it changes nothing and yields the message.
function _halab_builtin {
  _halab_keep_path
  [[ $* != *-t?2* && $* != */dev/* ]] || { builtin "$@"; return; }
  builtin "$@" 2> /dev/null && return
  local status=$? message
  [[ $1 != *d && $status == 1 ]] || message=$(builtin "$@" 2>&1)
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
  case " $@ " in *' -'[bcdefghkprsuwxGLNOS]' '* | *' -'[no]t' '* | *' -ef '*) ;; *) _halab_builtin "$@"; return ;; esac
  local -a _halab_words=() _halab_found
  local _halab_before=
  while (($# > 0)); do
    _halab_found=("$1")
    case $_halab_before:$1:${2-} in
      *::* | *:]: | *:=:* | *:==:* | *:!=:*) ;;
      -[bcdefghkprsuwxGLNOS]:* | -nt:* | -ot:* | -ef:* | *:-nt | *:-ot | *:-ef) ! _halab_read_table || _halab_path read "$1" ;;
    esac
    _halab_words+=("${_halab_found[0]}") _halab_before=$1
    shift
  done
  _halab_builtin "${_halab_words[@]}"
}

function _halab_kill { _halab_node "$@" && builtin "$@"; }

_halab_define _halab_cd cd pushd
_halab_define _halab_test test '['
[[ -z ${HALAB_REMOTE-} ]] || _halab_define _halab_kill kill
