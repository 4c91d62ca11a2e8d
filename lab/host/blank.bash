# Part of host.bash, on a blank host: what bash opens itself is the host's too.

function source {
  { local -a _halab_found=("${1-}"); [[ ${1-} != */* && ! -f ${1-} ]] || _halab_path read "$1"; shift; } 2> /dev/null
  builtin source "${_halab_found[0]}" ${1+"$@"}
  { _halab_note_homes $?; } 2> /dev/null
}

# The directories that a profile names are installations. Returns its argument.
function _halab_note_homes {
  for _halab_name in "${HADOOP_HOME-}" "${ZOOKEEPER_HOME-}" "${ZK_HOME-}"; do
    [[ $_halab_name != /* ]] || _halab_path read "$_halab_name/bin"
  done
  _halab_restore
  return "$1"
}
function . { source ${1+"$@"}; }

# Prints the file that a redirection to this path of the host must name. An unquoted variable may have split the path.
function hostfile { local IFS=' '; set -- "$*"; IFS=$' \t\n'; _halab_redirect write "$1"; }

# _halab_rewrite TEXT [EARLIER_LINES]: sets _halab_new to the text with `hostfile` in its redirections. Fails if it has
# none that bash would take for the machine's file.
function _halab_rewrite {
  local pattern='>[[:space:]|]*[^&[:space:]]|<[[:space:]]'
  [[ ${1//\/dev\//\&} =~ $pattern ]] || return
  _halab_new=$(printf %s "${2-}$1" | _halab_node redirect "$PWD" && echo .) || return
  _halab_new=${_halab_new%.} _halab_new=${_halab_new#"${2-}"}
  [[ $_halab_new != "$1" ]]
}

# Where a command cannot be rewritten: prints the form that works, and succeeds if the command needs it.
function _halab_needs_rewrite {
  # A lesson's $CONF is a directory of the lab.
  [[ ${CONF-} != "$HALAB_DIR"/* ]] || set -- "${1//\$CONF\//CONF/}"
  _halab_rewrite "$1" && echo "bash: a redirection needs the host's file. Type: ${_halab_new%%$'\n'*}"
}

# Runs when Enter is pressed, before bash reads the line. PS2 sets _halab_continues.
function _halab_enter {
  ((_halab_continues)) || _halab_lines=
  ! _halab_rewrite "$READLINE_LINE" "$_halab_lines" || READLINE_LINE=$_halab_new
  _halab_lines+=$READLINE_LINE$'\n' _halab_continues=0
}

if [[ $- == *i* ]]; then
  _halab_continues=0 _halab_lines= _halab_rewrites=
  if ((BASH_VERSINFO[0] > 3)) && [[ -o emacs || -o vi ]]; then
    _halab_rewrites=1 PS2='${_halab_lines:0:(_halab_continues = 1, 0)}> '
    for _halab_name in emacs vi-insert vi-command; do
      bind -m $_halab_name -x '"\e[901~": _halab_enter'
      bind -m $_halab_name '"\e[902~": accept-line' '"\C-m": "\e[901~\e[902~"' '"\C-j": "\e[901~\e[902~"'
    done
  fi
elif ((BASH_VERSINFO[0] > 4)); then
  _halab_name=${BASH_EXECUTION_STRING-}
  [[ -n $_halab_name || ! -f $0 || $0 == /usr/* || $0 == /bin/* ]] || _halab_name=$(< "$0")
  ! _halab_rewrite "$_halab_name" || exec "$BASH" "-${-//[!eu]/}${_halab_flags}c" "$_halab_new" "$0" "$@"
elif _halab_needs_rewrite "${BASH_EXECUTION_STRING-}" >&2; then exit 126; fi
