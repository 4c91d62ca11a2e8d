# Part of host-program.bash: hands what rm and `find -delete` would remove to src/tools/hosts/lab-rm.ts, which asks the
# kernel where the files are. So it holds whatever the table has made of the paths.

# Succeeds if the path leads into the lab's directory, and through no link from there on.
function _halab_is_in_lab {
  local path=$1
  [[ $path == /* ]] || path=${PWD%/}/$path
  [[ -n ${HALAB_DIR-} && $path == "$HALAB_DIR"/* && $path/ != */../* ]] || return
  while path=${path%/*} && [[ $path != "$HALAB_DIR" ]]; do [[ ! -L $path ]] || return; done
}

function _halab_prepare_rm {
  # Reading extra certificates would take most of Node's start.
  _halab_rm=(/usr/bin/env NODE_EXTRA_CA_CERTS= "HALAB_DIR=${HALAB_DIR:-${0%/homes/*}}" "${HALAB_NODE:-node}" --
    "$_halab_lab/run.cjs" lab-rm "$1")
}

function _halab_trash_rm {
  local word
  for word; do
    [[ -e $word || -L $word ]] && ! _halab_is_in_lab "$word" || continue
    _halab_prepare_rm "$_halab_file"
    exec "${_halab_rm[@]}" "$@" || exit
  done
}

# Only an empty directory is left to find. The rest is removed in one batch, unless -empty must see each removal.
function _halab_trash_find {
  local word before= in_command= end=+ words=()
  [[ " $* " != *' -empty '* ]] || end=';'
  _halab_prepare_rm /bin/rm
  for word; do
    case $in_command:$before:$word in
      1:*:\; | 1:{}:+) in_command= ;;
      1:* | :-*name:* | :-*path:* | :-*regex:* | :-printf:*) ;;
      :*:-exec* | :*:-ok*) in_command=1 ;;
      :*:-delete)
        words+=(\( -path . -o -type d -empty -delete -o -exec "${_halab_rm[@]}" -d -f -- {} "$end")
        word=\)
        ;;
    esac
    words+=("$word") before=$word
  done
  exec -a "$_halab_called" "$_halab_file" "${words[@]}"
}
