# Finds the writes that the confinement denies, which programs report only as "Permission denied". These tests compare
# names, to be fast. src/tools/hosts/steps/denied.ts resolves the links, and prints the explanation.
_halab_denied=()

# Appends the path to _halab_denied if it may be denied. The rule is that of src/cluster/confinement/trees.ts.
function _halab_suspect {
  local path=$1 part entry= is_beside=
  [[ -n $path && $path != /dev/* && $path != /proc/* ]] || return 0
  [[ $path == /* ]] || path=${PWD%/}/$path
  [[ $path == */../* ]] && part= || part=$path
  while [[ -n $part && $HALAB_SPARED != *":$part:"* ]]; do
    [[ -n $is_beside || $HALAB_SPARED != *":$part/"* ]] || { is_beside=1; [[ -e $entry ]] || break; }
    [[ $HALAB_WRITABLE != *":$part:"* ]] || return 0
    entry=$part part=${part%/*}
  done
  _halab_denied+=("$path")
}

function _halab_explain_denied { ((${#_halab_denied[@]} == 0)) || _halab_node denied "${_halab_denied[@]}" < /dev/null; }

# _halab_expand WORD: sets _halab_word to its value. Fails if more than variables and quotes would need expanding.
function _halab_expand {
  local _halab_rest=$1 _halab_variable='^([^$]*)\$(\{([A-Za-z_][A-Za-z0-9_]*)\}|([A-Za-z_][A-Za-z0-9_]*))'
  [[ ${1:0:2} != \~/ ]] || _halab_rest=\$HOME${1:1}
  _halab_word=
  while [[ $_halab_rest =~ $_halab_variable ]]; do
    _halab_name=${BASH_REMATCH[3]}${BASH_REMATCH[4]} _halab_rest=${_halab_rest:${#BASH_REMATCH[0]}}
    _halab_word+=${BASH_REMATCH[1]//[\"\']/}${!_halab_name-}
  done
  _halab_word+=${_halab_rest//[\"\']/}
  [[ $_halab_rest != *[\$\`\\\(\)]* ]]
}

# _halab_check_command TEXT: before bash runs it, checks its redirections, and the spared paths in an interpreter's code.
function _halab_check_command {
  local _halab_text=$1 _halab_word _halab_code='^[^ ]*(python|perl|ruby|node|NODE)[0-9."]* .*-[ce] '
  local _halab_last=$' [0-9&]?(>[>|]? |[<>]&|< )(("[^"]*"|\'[^\']*\'|[^ "\'])+)$' _halab_path='[ (>,\](/[^ ;),\]+)(.*)'
  # Bash prints the redirections last.
  while [[ $_halab_text =~ $_halab_last ]]; do
    _halab_text=${_halab_text%"${BASH_REMATCH[0]}"}
    [[ ${BASH_REMATCH[1]} != '>'*' ' ]] || ! _halab_expand "${BASH_REMATCH[2]}" || _halab_suspect "$_halab_word"
  done
  _halab_expand "$_halab_text"
  _halab_text=$_halab_word
  [[ ! $1 =~ $_halab_code ]] || while [[ $_halab_text =~ $_halab_path ]]; do
    _halab_text=${BASH_REMATCH[2]}
    _halab_word=${BASH_REMATCH[1]}
    while [[ -n $_halab_word && $HALAB_SPARED != *":$_halab_word:"* ]]; do _halab_word=${_halab_word%/*}; done
    [[ -z $_halab_word ]] || _halab_denied+=("${BASH_REMATCH[1]}")
  done
  _halab_explain_denied
}

# For host-program.bash: if the program would change a path that may be denied, runs it, explains a failure, and exits.
function _halab_run_if_denied {
  local word status
  case $_halab_name in
    cp | install | ln) _halab_suspect "${!#}" ;;
    ssh-keygen) _halab_suspect ~/.ssh/id_rsa ;;
    dd) for word; do [[ $word != of=* ]] || _halab_suspect "${word#of=}"; done ;;
    sed) [[ " $*" != *' -i'* ]] || _halab_suspect "${!#}" ;;
    *) for word; do [[ $word == -* ]] || _halab_suspect "$word"; done ;;
  esac
  ((${#_halab_denied[@]} > 0)) || return 0
  (exec -a "$_halab_called" "$_halab_file" "$@")
  status=$?
  ((status == 0)) || _halab_explain_denied
  exit "$status"
}
