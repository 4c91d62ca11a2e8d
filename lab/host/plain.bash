# Part of host-program.bash: the usual command, whose paths have an obvious meaning. If the machine has none
# of the storage directories, no path that exists can lead through one, so nothing needs to be resolved.
_halab_is_clean=

# Sets _halab_access to what the program does with its paths (see _halab_path). An unknown program may change them.
function _halab_classify {
  _halab_access=write
  case $_halab_name in
    '[' | *awk | *grep | *sum | cat | cmp | cut | date | df | diff | file | head | jq | less | more | nc | od | paste | \
      readlink | realpath | stat | strings | tail | test | tree | wc | which | zcat) _halab_access=read ;;
    du | ls) _halab_access=list ;;
    ln | mv | rm | rmdir | unlink) _halab_access=unlink ;;
    mkdir) _halab_access=mkdir ;;
    find)
      # What -exec finds in the PATH is wrapped too.
      case ${HALAB_REMOTE:+ -delete}" $*" in
        *' -delete'* | *' -fprint'* | *' -fls'* | *' -exec /'* | *' -execdir /'* | *' -ok'*) ;;
        *) _halab_access=read ;;
      esac
      ;;
  esac
}

# Becomes the program, with the arguments that _halab_arguments would give it. Returns if the command is not plain.
function _halab_exec_if_plain {
  local each=$HALAB_DIR/homes/$HALAB_HOST/paths.bash word= text= reads= has_new= target=()
  [[ -z ${HALAB_BLANK-}${HALAB_LOGIN-} && -s $each ]] && . "$each" && [[ -n ${_halab_hosts-} ]] || return
  [[ -z ${HALAB_REMOTE-} ]] || { _halab_load plain-cases; _halab_reads_as_local "$@"; } || return
  for each in "${_halab_storage[@]}"; do
    [[ ! -e $each && ! -L $each ]] || return
    # A backup on the host hides the machine's file of that name.
    [[ ! -d ${each%/*}/ ]] || for word in "$HALAB_ROOT$each"[._-]*; do [[ ! -e ${word#"$HALAB_ROOT"} ]] || return; done
  done
  _halab_is_clean=1 _halab_words=()
  # These may move a file into the lab. Pid files and logs have other names.
  case $_halab_name in
    *tar | find | rsync | zip) return ;;
    rm) [[ -z ${_halab_volumes-} ]] || return ;;
    mv)
      _halab_load plain-cases
      _halab_moves_apart "$@" || return
      target=("${!#}")
      set -- "${@:1:$#-1}"
      ;;
  esac
  case "$PWD $*" in *.pid* | *"${HALAB_DIR##*/}/homes"*) return ;; esac
  for word; do [[ -f $word ]] || break; done
  [[ ! -f $word ]] || _halab_exec "$@" "${target[@]}"
  [[ $_halab_access != read && $_halab_access != list ]] || reads=1
  ! _halab_begins_with_text || text=next
  for word; do
    # An option with a value would shift the first operand.
    if [[ $word == -* ]]; then [[ $word != *[/=]* && (-z $text || $word != *[efmvABCF]*) ]] || return
    elif [[ $text == next ]]; then text=seen
    elif [[ ! -f $word && (-z $reads || ! -e $word) ]]; then
      for each in "${_halab_storage[@]}" ''; do [[ $word/ != "$each"/* ]] || break; done
      if [[ -z $each ]]; then
        [[ -n $has_new ]] || { has_new=1; _halab_load plain-cases; }
        [[ ! -e $word ]] && _halab_is_apart "$word" || return
      else
        word=$HALAB_ROOT$word
        [[ -e $word && ! -L $word && ${word#"$HALAB_ROOT"} != */[./]* ]] || return
      fi
    fi
    _halab_words+=("$word")
  done
  # A copy of the host's files may belong on the host.
  [[ -n $reads || -z $has_new || ${_halab_words[*]} != *"/${HALAB_DIR##*/}/"* ]] || return
  _halab_exec "${_halab_words[@]}" "${target[@]}"
}

# The first operand of these is a pattern, a program or an owner, unless an option supplies that.
function _halab_begins_with_text { case $_halab_name in *awk | *grep | chgrp | chown | jq | sed) ;; *) return 1 ;; esac }
