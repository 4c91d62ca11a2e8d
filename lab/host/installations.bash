# Part of paths.bash, on a blank host. It has one installation of each product, and a tutorial may give that any path.
# The first use of such a path makes it a link to the installation, so daemons and programs find the same files there.

function _halab_is_installation { [[ -L $1 && ($1 -ef $_halab_home/hadoop || $1 -ef $_halab_home/zookeeper) ]]; }

# _halab_product DIRECTORY REST: sets $product if the host's directory is an installation. REST is the path below it.
function _halab_product {
  local name=${1##*/} versioned='^(apache-)?(hadoop|zookeeper)-?[0-9]+(\.[0-9]+)+(-[A-Za-z0-9.]+)?$'
  case $name in
    *.gz | *.jar | *.tar | *.tgz) return 1 ;;
    *hadoop*) product=hadoop ;;
    *zookeeper* | zk) product=zookeeper ;;
    *) return 1 ;;
  esac
  # /home/hadoop and /etc/hadoop are no installations, and neither is a copy of one.
  [[ ${1%/*} != /home && ${1%/*} != */etc && $HALAB_ROOT$1 != "$HOME" && ! -e $HALAB_ROOT$1/bin ]] || return
  case $product:$2/ in *:/bin/* | hadoop:/sbin/* | hadoop:/etc/* | zookeeper:/conf/*) return 0 ;; esac
  [[ ! $name =~ $versioned ]] || return 0
  # /data/hadoop looks the same, so only `cd` to a directory that nothing has made is evidence.
  [[ -n ${_halab_enters-} && -z $2 && $name == "$product" && ! -e $HALAB_ROOT$1 ]] && ! _halab_in_storage "$1"
}

# _halab_link_installation LINK PRODUCT: what the user has created in that directory moves into the installation.
function _halab_link_installation {
  local each home=$_halab_home/$2 EXECIGNORE=
  for each in "$1"/* "$1"/.[!.]*; do
    # Both may have a logs directory. Nothing is overwritten.
    if [[ -d $each && -d $home/${each##*/} ]]; then _halab_link_installation "$each" "$2/${each##*/}" merge
    elif _halab_exists "$each"; then command -p mv -n "$each" "$home/"; fi
  done
  [[ ! -d $1 ]] || command -p rmdir "$1" || return
  [[ -n ${3-} ]] || { command -p mkdir -p "${1%/*}" && command -p ln -sn "$home" "$1"; }
} 2> /dev/null

# Links the first directory of this path that is an installation.
function _halab_find_installation {
  local rest=$1 at= name product
  [[ $rest == /* ]] || rest=${PWD%/}/$rest
  [[ $rest != "$HALAB_DIR"/homes/* ]] || return 0
  # The caller may have expanded ~ or $PWD on another host.
  [[ $rest != "$HALAB_DIR"/*/* ]] || rest=/${rest#"$HALAB_DIR"/*/}
  [[ $rest == *hadoop* || $rest == *zookeeper* || $rest == */zk* ]] || return 0
  rest=${rest%/}
  while [[ -n $rest ]]; do
    rest=${rest#/} name=${rest%%/*} rest=${rest#"$name"}
    case $name in '' | .) continue ;; ..) at=${at%/*}; continue ;; *[*?[]*) return 0 ;; esac
    at+=/$name
    if _halab_is_installation "$HALAB_ROOT$at"; then [[ $rest == /..* ]] || return 0
    elif [[ ! -L $HALAB_ROOT$at && ! -f $HALAB_ROOT$at ]] && _halab_product "$at" "$rest"; then
      _halab_link_installation "$HALAB_ROOT$at" "$product" || :
      return 0
    fi
  done
}

# For cp and mv: exits if the command only gives the installation another path, as tutorials do after unpacking it.
function _halab_copy_installation {
  local source=${_halab_places[_halab_sources[0]]-} target=${_halab_places[_halab_target]}
  ((${#_halab_sources[@]} == 1)) && _halab_is_installation "$source" || return 0
  [[ ! -d $target || $target -ef $source ]] || target+=/${source##*/}
  if [[ ! $target -ef $source ]]; then
    # Under another name, it is a backup.
    [[ $_halab_name == cp && ${target##*/} == "${source##*/}" ]] || return 0
    _halab_run -P "$source" "$target" || exit
  fi
  [[ $_halab_name == mv ]] || echo "cp: $HALAB_HOST has one installation, so both paths now name the same files" >&2
  exit 0
}
