# Usage: bash -p resolve.bash ACCESS. Answers src/cluster/paths/resolve.ts. For each path of the input, it prints the
# files that the path means and then an empty word. Every word ends with a NUL.
for _halab_name in machine paths logs; do . "$HALAB_SCRIPTS/host/$_halab_name.bash" || exit; done
_halab_read_table || exit
_halab_link_logs
while IFS= read -r -d '' _halab_word; do
  _halab_path "$1" "$_halab_word"
  if [[ $_halab_side == host ]] && ! _halab_reads "$1"; then
    _halab_provide "${_halab_as%/*}"
    _halab_announce halab "$_halab_at"
  fi
  printf '%s\0' "${_halab_found[@]}" ''
done
