# A host's log directory has a link to each log in the lab's. _halab_logs, in the table, has each link and its log.

# Makes them hard links, because `grep -r`, `find -type f` and tar skip symbolic ones. A rotation needs a new link.
function _halab_link_logs {
  local at link log
  for ((at = 0; at < ${#_halab_logs[@]}; at += 2)); do
    link=${_halab_logs[at]} log=${_halab_logs[at + 1]}
    [[ -f $log && (-L $link || -f $link && ! $link -ef $log) ]] || continue
    # Another program of the same pipeline may be reading it, so the name never disappears.
    command -p ln "$log" "$_halab_home/log.$$" && command -p mv -f "$_halab_home/log.$$" "$link"
    [[ ! -e $_halab_home/log.$$ ]] || command -p rm -f "$_halab_home/log.$$"
  done 2> /dev/null
}

# For `tail -F`: replaces the links in _halab_words with the names that outlast a rotation.
function _halab_follow_logs {
  local at word
  for ((at = 1; at < ${#_halab_logs[@]}; at += 2)); do
    for word in "${!_halab_words[@]}"; do
      [[ ! ${_halab_words[word]} -ef ${_halab_logs[at]} ]] || _halab_words[word]=${_halab_logs[at]}
    done
  done
}
