# The rule for the PATH: the lab's directories come first, whatever a script has made of it. The user's directories stay
# behind them, where the lab's programs find the user's own wrappers (src/cluster/sandbox/ssh-path.ts).
_halab_front=${HALAB_FIRST-}$_halab_lab/bin:${HALAB_COMMANDS:+$HALAB_COMMANDS:}$_halab_lab/hosts-bin:

# Sets the PATH, unless it is read-only, and _halab_search. The lab's programs also need Node.
function _halab_keep_path {
  _halab_search=${PATH-}
  [[ $_halab_search != "$_halab_front"* ]] || return 0
  _halab_search=$_halab_front${_halab_search//"$_halab_front"/}
  [[ -z ${HALAB_NODE-} ]] || type -P node > /dev/null || _halab_search+=:${HALAB_NODE%/*}
  ! _halab_may_set_path || export PATH=$_halab_search
}
function _halab_may_set_path { local PATH=$_halab_search 2> /dev/null; }
