# The variables of the steps, from this host's configuration.

# setting KEY [NAMENODE_ID [READER_ID]]: prints the value for that NameNode, else for the nameservice, else the plain
# one. A ZKFC that reads the key for another NameNode replaces the plain value with that of its own, READER_ID.
setting() {
  local suffix
  for suffix in ${2:+".$NAMESERVICE.$2"} ".$NAMESERVICE" ${3:+".$NAMESERVICE.$3"} ''; do
    hdfs getconf "${OVERRIDES[@]}" -confKey "$1$suffix" 2> /dev/null && return 0
  done
  return 1
}

stop_if_unreadable() {
  [[ -e $WORK/unreadable ]] || return 0
  local detail
  detail=$(head -n 5 "$WORK/unreadable")
  rm -f "$WORK/unreadable"
  stop "Hadoop could not read this host's configuration." "$detail"
}

# read_setting VARIABLE KEY [NAMENODE_ID]
read_setting() {
  local found
  found=$(setting "${@:2}")
  stop_if_unreadable
  [[ -n $found ]] || stop "$2 is not set in this host's configuration${3:+ for $3}."
  printf -v "$1" %s "$found"
}

# items LIST: prints each item of a list with commas, trimmed, on its own line.
items() {
  local item
  while IFS=$' \t\r' read -r item; do [[ -z $item ]] || printf '%s\n' "$item"; done <<< "${1//,/$'\n'}"
}

# contains LIST ITEM
contains() { [[ ,$1, == *,"$2",* ]]; }

# On a host of a halab lab, every path is below that host's directory.
on_this_host() {
  local path='' name
  local -a names
  IFS=/ read -r -a names <<< "$1"
  for name in "${names[@]}"; do
    case $name in
      '' | .) ;;
      ..) [[ -n $HALAB_ROOT ]] && path=${path%/*} || path+=/.. ;;
      *) path+=/$name ;;
    esac
  done
  printf '%s\n' "$HALAB_ROOT${path:-/}"
}

# read_directories VARIABLE KEY [NAMENODE_ID]: sets it to the key's local directories, separated by commas. A NameNode
# reads file:... as a URI, with escapes. A DataNode reads it as a Path, which has none, after a storage type.
read_directories() {
  local list item path paths='' uri='^file:(//[^/]*)?(/.*)$'
  local plain_uri='^([A-Za-z0-9._~!$&()*+;=:@/?#'\''-]|[^ -~]|%[0-9A-Fa-f][0-9A-Fa-f])*$'
  read_setting list "${@:2}"
  while IFS= read -r item; do
    path=$item
    [[ $item != qjournal:* ]] || continue
    if [[ $2 == dfs.datanode.* ]]; then
      [[ ! $path =~ ^\[[A-Za-z_]*\][[:space:]]*(.*)$ ]] || path=${BASH_REMATCH[1]}
      [[ ! $path =~ $uri ]] || path=${BASH_REMATCH[2]}
    elif [[ $path =~ $plain_uri && $path =~ $uri ]]; then
      path=${BASH_REMATCH[2]%%[?#]*}
      printf -v path %b "${path//%/\\x}"
    fi
    [[ $path == /* && $path != *[,$'\n']* ]] ||
      stop "$2 has \"$item\", which this script cannot resolve. Write it as an absolute path without commas."
    path=$(on_this_host "$path")
    contains "$paths" "$path" || paths+=${paths:+,}$path
  done <<< "$(items "$list")"
  printf -v "$1" %s "$paths"
}

# Files that another user creates there would be unusable for the daemon.
must_own() {
  [[ ! -e $1 || -O $1 ]] || usage_error "$1 belongs to another user." 'Run this script as the user that runs the daemons.'
}

# newest_directory LIST: the one that has seen the latest edit, because a directory that has failed stays behind.
newest_directory() {
  local directory seen best='' highest=-2
  while IFS= read -r directory; do
    seen=$(cat "$directory/current/seen_txid" 2> /dev/null)
    [[ $seen =~ ^[0-9]+$ && -r $directory/current/VERSION ]] || seen=-1
    if ((seen > highest)); then best=$directory highest=$seen; fi
  done <<< "$(items "$1")"
  printf %s "$best"
}

# read_address VARIABLE HOST KEY [NAMENODE_ID]: a wildcard address gets that host.
read_address() {
  local configured
  read_setting configured "${@:3}"
  case ${configured%:*} in 0.0.0.0 | '[::]' | '') configured=$2:${configured##*:} ;; esac
  printf -v "$1" %s "$configured"
}

# need NAME...: finds the values that are not known yet.
need() {
  local wanted
  for wanted; do
    [[ -z ${!wanted+known} ]] || continue
    if [[ " $CHOICES " != *" $wanted "* ]] && declare -F "find_$wanted" > /dev/null; then "find_$wanted"; fi
    [[ -n ${!wanted+known} ]] || lacks "$wanted"
    record value "$wanted" "${!wanted}"
  done
}

lacks() {
  record lacks "$1"
  usage_error "$2${2:+ }Specify $1=..." "$(meaning_of "$1")"
}

# The operator may have changed the configuration or the release while the script waited.
forget_host() {
  local name
  rm -f "$WORK"/cache/* "${ANSWERS:-$WORK/cache}"/*
  SECURITY=''
  [[ -z $USES_HDFS ]] || read_site_files
  for name in $OF_HOST; do unset "$name"; done
}
