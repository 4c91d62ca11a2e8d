{ _halab_flags=${-//[!avx]/} && set +avx; } 2> /dev/null
# Each bash on a lab host reads this file, whether it is interactive or runs a script (BASH_ENV). The host's processes
# and files come from the programs at the front of the PATH. This file keeps them there, and covers what bypasses the
# PATH: builtins, and commands that are called by their path.
_halab_lab=${BASH_SOURCE[0]%/*}
for _halab_name in "$_halab_lab"/host/{paths,machine,functions,search-path,scripts,profiles,calls}.bash; do
  [[ -s $_halab_name ]] && . "$_halab_name" || { echo "bash: refused: $_halab_name does not load" >&2; exit 126; }
done
[[ -z ${HALAB_BLANK-} ]] || { _halab_read_table && builtin . "$_halab_lab/host/blank.bash"; } || exit 126

# Over ssh, scripts.bash leaves these to this file. In a function, their declarations would be local.
if [[ -n ${HALAB_READS_PROFILES-} ]]; then
  _halab_left=$HALAB_REMOTE HALAB_REMOTE= _halab_rest=.bashrc _halab_name=$HALAB_READS_PROFILES HALAB_READS_PROFILES=
  [[ $_halab_name != *l* ]] || _halab_rest='.bash_profile .bash_login .profile'
  [[ $_halab_name != *l* || ! -r /etc/profile ]] || . /etc/profile
  for _halab_name in $_halab_rest; do [[ ! -r ~/$_halab_name ]] || { . ~/"$_halab_name"; break; }; done
  HALAB_REMOTE=$_halab_left _halab_left=
  _halab_restore
fi
if shopt -q login_shell; then _halab_restore; fi

# _halab_redirect ACCESS PATH: prints the host's file, for a redirection in `docker exec` (tools/hosts/redirections.ts).
function _halab_redirect {
  { set +x; } 2> /dev/null
  _halab_read_table && _halab_path "$1" "$2" || return
  case $1:$_halab_side:$2 in
    write:host:*) _halab_provide "${_halab_as%/*}" ;;
    read:* | *:lab:* | *:/dev/null | *:/dev/std* | *:/dev/fd/*) ;;
    *) echo "bash: $2: refused, because it is not on $HALAB_HOST" >&2 && return 1 ;;
  esac
  [[ -z ${HALAB_BLANK-} || $1 == read || -d ${_halab_found[0]%/*} || $2 != */* ]] ||
    echo "bash: $HALAB_HOST has no such directory. Type this first: mkdir -p ${2%/*}" >&2
  printf %s "${_halab_found[0]}"
}

# A pattern must not match the machine's storage. Without a match it reaches the program, which applies it to the host.
function _halab_hide_storage {
  local each name patterns=
  for each in "${_halab_storage[@]}"; do
    for name in "$each" {,./}"${each#"$PWD"/}"; do [[ ! -e $name ]] || patterns+=":$name/*:$name/*/*:$name/*/*/*"; done
    # Over ssh, the same applies to the directories above it, unless the lab itself is there.
    while each=${each%/*} && [[ -n ${HALAB_REMOTE-} && $HALAB_DIR != "$each"/* ]]; do patterns+=":$each/*"; done
  done
  # Setting the variable also turns on dotglob.
  [[ -z $patterns ]] || { GLOBIGNORE=${patterns#:}; shopt -u dotglob; }
}
if _halab_read_table; then _halab_hide_storage; fi

builtin . "$_halab_lab/host/watch.bash" || exit 126
{ [[ -z $_halab_flags ]] || set "-$_halab_flags"; } 2> /dev/null
