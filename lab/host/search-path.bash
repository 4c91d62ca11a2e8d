# The rule for the PATH: the lab's directories come first, whatever a script has made of it. The user's directories stay
# behind them, where the lab's programs find the user's own wrappers (src/cluster/sandbox/ssh-path.ts).
_halab_front=$_halab_lab/bin:${HALAB_COMMANDS:+$HALAB_COMMANDS:}$_halab_lab/hosts-bin:

function _halab_keep_path {
  [[ ${PATH-} != "$_halab_front"* ]] || return 0
  export PATH=${PATH-}
  PATH=$_halab_front${PATH//"$_halab_front"/}
  # The lab's programs need Node.
  [[ -z ${HALAB_NODE-} ]] || type -P node > /dev/null || PATH+=:${HALAB_NODE%/*}
}
