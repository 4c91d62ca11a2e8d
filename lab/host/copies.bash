# Part of host-program.bash: cp, mv, ln, install, and a local rsync or scp. Given a directory, they change a name in it
# that is no argument, so each source's real target is resolved too.

# Sets _halab_sources and _halab_target to indexes of _halab_words, _halab_options to the other words, and _halab_exact
# if the target is not a directory to copy into. Fails if it cannot be sure.
function _halab_read_copy {
  local at word before=
  _halab_sources=() _halab_options=() _halab_target= _halab_exact=
  for at in "${!_halab_words[@]}"; do
    word=${_halab_words[at]}
    case $_halab_name:$before in
      rsync:* | scp:*) ;;
      *:-t | *:--target-directory) _halab_target=$at before=; continue ;;
      *:-S | *:--suffix | install:-[gmo]) _halab_options+=("$word") before=; continue ;;
    esac
    before=$word
    case $_halab_name:$word in
      "$_halab_name":[!-]*) _halab_sources+=("$at"); continue ;;
      cp:--parents | rsync:--relative | rsync:--*-dir* | rsync:--files-from* | install:-d) return 1 ;;
      # An option among the operands may have a value, and rsync has too many to know them.
      rsync:* | scp:*) ((${#_halab_sources[@]} == 0)) && [[ $word != *R* ]] || return 1 ;;
      *:-t | *:--target-directory) continue ;;
      *:--target-directory=* | *:-t?*) _halab_target=$at; continue ;;
      *:--no-target-directory | ln:--no-dereference) _halab_exact=1 ;;
      *:--*) ;;
      *:-*t) word=${word%t} before=-t ;;
      *:-*t*) return 1 ;;
      *:-*T* | ln:-*[hn]*) _halab_exact=1 ;;
    esac
    _halab_options+=("$word")
  done
  if [[ -z $_halab_target ]]; then
    at=$((${#_halab_sources[@]} - 1))
    ((at > 0)) || return 1
    _halab_target=${_halab_sources[at]}
    unset "_halab_sources[at]"
  fi
  [[ -n ${_halab_sides[_halab_target]-} ]]
}

# _halab_check_merge SOURCE: refuses a copy onto the machine's directory _halab_as that would continue into storage.
function _halab_check_merge {
  local each
  for each in "${_halab_storage[@]}"; do
    [[ $each != "$_halab_as"/* || ! -e $1${each#"$_halab_as"} ]] || _halab_refuse_parent "$_halab_as" "$each"
  done
  _halab_spare_storage "$_halab_as"
}

# _halab_check_overwrite SOURCE: refuses to copy the machine's storage, which is not the host's, over the user's files.
function _halab_check_overwrite {
  local each
  for each in "${_halab_storage[@]}"; do
    [[ $each != "$1"/* || ! -e $each || ! -e $_halab_at${each#"$1"} ]] || _halab_refuse_parent "$1" "$each"
  done
}

# Exits if the sources need separate commands, and otherwise returns.
function _halab_copy {
  local at source name target directory is_plain=1 status=0
  local -a targets=() runs=()
  if ! _halab_read_copy; then
    [[ $_halab_name != mv ]] || ! _halab_mixes_sides || _halab_stop 'its target is unclear' 'Write the target last.'
    _halab_check_parents
    _halab_announce_new
    return
  fi
  target=${_halab_words[_halab_target]#"${_halab_keys[_halab_target]}"} directory=${_halab_places[_halab_target]}
  source=${_halab_places[_halab_sources[0]]-}
  if [[ $_halab_name == [cm][pv] && ${#_halab_sources[@]} == 1 ]] && _halab_is_installation "$source"; then
    ! _halab_node copy-installation "$_halab_name" "$source" "$directory" || exit 0
  fi
  for at in "${_halab_sources[@]}"; do
    source=${_halab_words[at]} name=${source%"${source##*[!/]}"} name=${name##*/}
    [[ $_halab_name:$source != rsync:*/ && $_halab_name:$name != cp:.. ]] || name=.
    targets[at]=$target runs[at]=
    if [[ -z $_halab_exact && -d $directory/ ]]; then
      _halab_locate "$directory/$name" "${_halab_access#unlink}"
      [[ $_halab_side != host ]] || _halab_provide "${_halab_as%/*}"
      if [[ -n $_halab_moved ]]; then
        targets[at]=$_halab_at is_plain=
        [[ ${_halab_at##*/} != "$name" ]] || targets[at]=${_halab_at%/*}/
      fi
    else _halab_side=${_halab_sides[_halab_target]} _halab_as=${_halab_names[_halab_target]} _halab_at=$directory; fi
    [[ $_halab_side != machine ]] || _halab_check_merge "$source"
    [[ $_halab_side:${_halab_sides[at]-} != machine:machine ]] || _halab_check_overwrite "${_halab_names[at]}"
    [[ ${_halab_names[_halab_target]} == "$HALAB_DIR"/* ]] || _halab_announce "$_halab_name" "$_halab_at"
    [[ $_halab_name == mv && ${_halab_sides[at]-} == machine ]] || continue
    _halab_spare_parent "${_halab_names[at]}"
    [[ $_halab_at != "$HALAB_DIR"/* ]] || runs[at]=copy is_plain=
  done
  [[ -z $is_plain && (${#_halab_sources[@]} == 1 || -d $directory/) ]] || return 0
  for at in "${_halab_sources[@]}"; do
    if [[ -n ${runs[at]} ]]; then
      _halab_node move "$_halab_file" "$_halab_home" "${_halab_words[at]}" "${targets[at]}" "${_halab_options[@]}"
    else (_halab_exec "${_halab_options[@]}" "${_halab_words[at]}" "${targets[at]}"); fi || status=$?
  done
  exit "$status"
}
