# Part of host-program.bash: tar, whose members are relative to a directory. That directory may be the machine's while
# the members are the host's, as in `tar -C /data nn`, so it is replaced and the members keep their names.

# Sets _halab_split to the arguments with each option and each value as a word of its own.
function _halab_split_tar {
  local letters letter is_old
  _halab_split=()
  while (($# > 0)); do
    letters= is_old=
    case ${#_halab_split[@]}:$1 in
      *:--file=*) _halab_split+=(-f "${1#*=}") ;;
      *:--directory=*) _halab_split+=(-C "${1#*=}") ;;
      *:--file) _halab_split+=(-f) ;;
      *:--directory) _halab_split+=(-C) ;;
      *:--extract | *:--get) _halab_split+=(-x) ;;
      *:--list) _halab_split+=(-t) ;;
      "${#_halab_split[@]}":-[!-]*) letters=${1#-} ;;
      0:[!-]*) letters=$1 is_old=1 ;;
      *) _halab_split+=("$1") ;;
    esac
    shift
    while [[ -n $letters ]]; do
      letter=${letters:0:1} letters=${letters:1}
      _halab_split+=("-$letter")
      [[ $letter == [bCfgIKLNTVX] ]] || continue
      if [[ -z $is_old && -n $letters ]]; then _halab_split+=("$letters") letters=
      elif (($# > 0)); then _halab_split+=("$1"); shift; fi
    done
  done
}

# _halab_base_of DIRECTORY MEMBER ACCESS: sets _halab_base to the directory in which the member's name is right.
function _halab_base_of {
  local member=${2%/}
  member=/${member#./} _halab_base=$1
  [[ $member != /. ]] || member=
  _halab_path "$3" "${1%/}${member:-/.}"
  [[ -z $_halab_moved ]] || { [[ $_halab_at == *"$member" ]] && _halab_base=${_halab_at%"$member"}; }
}

# _halab_extraction DIRECTORY ARCHIVE: sets _halab_base to the directory that is right for every member.
function _halab_extraction {
  local member chosen= members usual=$_halab_base
  members=$(_halab_run -tPf "$2") || exit
  while IFS= read -r member; do
    if [[ $member == /* && " ${_halab_split[*]} " == *' -P '* || $member == /* && ${_halab_split[*]} == *--abs* ]]; then
      _halab_path unlink "$member"
      [[ -z $_halab_moved ]] || _halab_stop "the archive has the absolute path $member" 'Use -C / instead of -P.'
      continue
    fi
    if _halab_base_of "$1" "${member#/}" unlink; then
      [[ -n $_halab_moved || $member != */ ]] || continue
      [[ $_halab_base == "${chosen:=$_halab_base}" ]] && continue
    fi
    _halab_stop "only a part of the archive is in one of $HALAB_HOST's directories" \
      'Extract it in another directory, and copy the parts.'
  done <<< "$members"
  _halab_base=${chosen:-$usual}
  [[ $_halab_base != "$HALAB_ROOT"/* ]] || _halab_provide "${_halab_base#"$HALAB_ROOT"}"
}

# _halab_choose_base DIRECTORY ARCHIVE: the same, if the names that tar will write can be known.
function _halab_choose_base {
  local is_renamed=
  _halab_base_of "$1" . write
  [[ $_halab_side != host ]] || _halab_provide "$_halab_as"
  case ${_halab_split[*]} in *--strip* | *--transform* | *--xform* | *--one-top* | *--recursive-unlink*) is_renamed=1 ;; esac
  if [[ -n $is_renamed || -p $2 ]]; then [[ $_halab_side != machine ]] || _halab_spare_storage "$_halab_as"
  elif [[ $2 != - ]]; then _halab_extraction "$@"
  else
    # The input can be read only once.
    _halab_input=$(command -p mktemp "$_halab_home/archive.XXXXXX") || exit
    trap 'command -p rm -f "$_halab_input"' EXIT
    command -p cat > "$_halab_input" && exec < "$_halab_input" || exit
    _halab_extraction "$1" "$_halab_input"
    command -p rm -f "$_halab_input"
  fi
}

function _halab_tar_arguments {
  local word before= directory=$PWD current=${_halab_cwd:-$PWD} archive=- mode=create at
  _halab_split_tar "$@"
  case " ${_halab_split[*]} " in *' -t '* | *' -O '*) mode=list ;; *' -x '*) mode=extract ;; esac
  for word in "${_halab_split[@]}"; do
    case $before:$word in
      -C:/*) directory=$word ;;
      -C:*) directory=${directory%/}/$word ;;
      -[fgTX]:*)
        _halab_add_word "$word"
        [[ $before != -f ]] || archive=${_halab_words[${#_halab_words[@]} - 1]}
        ;;
      -[bIKLNV]:* | --exclude:* | --group:* | --mode:* | --owner:* | --strip*[!0-9]:* | --transform:*) _halab_words+=("$word") ;;
      *:-C) ;;
      *:-T)
        _halab_base_of "$directory" . write
        [[ $mode != create ]] || _halab_words+=(-C "$_halab_base") current=$_halab_base
        _halab_words+=(-T)
        ;;
      *:-* | *:/*) _halab_add_word "$word" ;;
      *)
        if [[ $mode != create ]]; then _halab_words+=("$word")
        elif _halab_base_of "$directory" "$word" unlink; then
          [[ $_halab_base == "$current" ]] || _halab_words+=(-C "$_halab_base") current=$_halab_base
          at=${#_halab_words[@]}
          _halab_words[at]=$word _halab_names[at]=$_halab_as _halab_places[at]=$_halab_at
          _halab_sides[at]=${_halab_side/new/missing}
        else _halab_add '' "$directory/$word"; fi
        ;;
    esac
    before=$word
  done
  [[ $mode == extract ]] || return 0
  _halab_choose_base "$directory" "$archive"
  [[ $directory == "$HALAB_DIR"/* && $directory != "$PWD" || $_halab_base == "$HALAB_ROOT" ]] ||
    _halab_announce tar "$_halab_base"
  _halab_words=(-C "$_halab_base" "${_halab_words[@]}") _halab_sides=()
}
