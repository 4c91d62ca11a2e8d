# Part of host.bash: the user's profiles.
_halab_left=

# A profile may select a real installation, whose stop-dfs.sh would stop a real cluster.
function _halab_restore {
  eval "${HALAB_RESTORE-}"
  _halab_keep_path
  [[ -z ${_halab_prompt-} ]] || PS1=$_halab_prompt
}

function _halab_restore_after {
  [[ $1 != *'. '* && $1 != *'source '* || $1 != *profile* && $1 != *bashrc* ]] || _halab_restore
}

function _halab_is_profile {
  [[ -z ${HALAB_BLANK-} ]] || return
  [[ $1 -ef /etc/profile || $1 -ef /etc/bashrc || $1 -ef /etc/bash.bashrc || ${1%/*} -ef /etc/profile.d ]] ||
    [[ ${1##*/} == .* && $1 -ef ${HOME-}/${1##*/} ]]
}

# Over ssh, a profile's redirections reach the machine, so its programs must too, or a lock file would be created on one
# side and removed on the other. While a profile is being read, the value of HALAB_REMOTE is in _halab_left instead.
function _halab_follow_profile {
  [[ -n $_halab_left || -n ${HALAB_REMOTE-} && ${FUNCNAME[*]} == *source* ]] || return 0
  local at host=${HALAB_REMOTE:-$_halab_left}
  HALAB_REMOTE=$host _halab_left=
  for at in "${!FUNCNAME[@]}"; do
    [[ ${FUNCNAME[at]} != source ]] || ! _halab_is_profile "${BASH_SOURCE[at]}" || HALAB_REMOTE= _halab_left=$host
  done
}
