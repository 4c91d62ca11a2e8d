# Part of host-program.bash: applies the items into which src/tools/hosts/steps/tar.ts has turned the arguments of tar.
function _halab_tar_arguments {
  local kind text at
  while IFS= read -r -d '' -u 217 kind && IFS= read -r -d '' -u 217 text; do
    at=${#_halab_words[@]}
    case $kind in
      text) _halab_words+=("$text") ;;
      word) _halab_add_word "$text" ;;
      path) _halab_add '' "$text" ;;
      member)
        # The next word is the relative name of this path.
        _halab_path unlink "$text"
        _halab_names[at]=$_halab_as _halab_places[at]=$_halab_at _halab_sides[at]=${_halab_side/new/missing}
        ;;
      # An extraction may write anywhere below this directory.
      tree) _halab_path write "$text/."; [[ $_halab_side != machine ]] || _halab_spare_storage "$_halab_as" ;;
      base) _halab_words+=(-C "$text"); [[ $text != "$HALAB_ROOT"/* ]] || _halab_provide "${text#"$HALAB_ROOT"}" ;;
      announce) _halab_announce tar "$text" ;;
      input) exec < "$text" && command -p rm -r "${text%/*}" || exit ;;
      exit) exit "$text" ;;
      end) [[ ${_halab_words[0]-} != -C || ${_halab_words[*]} != *' -x'* ]] || _halab_sides=(); return ;;
    esac
  done 217< <(_halab_node tar "$_halab_file" "$PWD" "${_halab_cwd:-$PWD}" "$@")
  exit 1
}
