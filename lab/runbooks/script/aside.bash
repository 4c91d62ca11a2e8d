# Old contents are renamed to PATH.aside-RUN_ID, and never deleted.

# remember_aside DAEMON NAME DIRECTORIES: ASIDE has HOST+DAEMON+PATH.aside-RUN_ID on each line. If a path is set aside
# twice, the first is the way back.
remember_aside() {
  local dir dirs=$3
  [[ $1 != namenode ]] || dirs=$(items "$3")
  while IFS= read -r dir; do
    [[ -e $dir/$2 && $ASIDE != *"$THIS_HOST+$1+$dir/$2.aside-"* ]] || continue
    keep ASIDE "$ASIDE${ASIDE:+$'\n'}$THIS_HOST+$1+$dir/$2.aside-$RUN_ID"
  done <<< "$dirs"
  [[ $1 != namenode ]] || keep POOLS "$(without "$POOLS" "$(counterpart "$THIS_HOST" "$NAMENODE_HOSTS" "$NAMENODE_IDS")+")"
}

list_aside() {
  local host daemon path last='' places='' lines=''
  while IFS=+ read -r host daemon path; do
    if [[ -n $host && ! -e $path ]] && is_here "$host"; then continue; fi
    if [[ $host+$daemon != "$last" ]]; then
      [[ -z ${last#*+} ]] || lines+=$'\n'"    $(command_for start "${last#*+}")"
      [[ -n $host ]] || break
      lines+=$'\n'"  On $host:${daemon:+$'\n'    $(command_for stop "$daemon")}" last=$host+$daemon
    fi
    places+=$'\n'"  $host:$path"
    lines+=$'\n'"    old=$(printf %q "$path"); now=\${old%.aside-*}"
    # shellcheck disable=SC2016
    lines+=$'\n''    test -e "$old" && { mv -n "$now" "$old.replaced"; mv -n "$old" "$now"; }'
  done <<< "$ASIDE"$'\n'
  [[ -z $places ]] || say $'\n'"The old contents are kept until you delete them:$places"$'\n'"To put them back:$lines"
}

# An unfinished command may have filled the directories that the stage before it had emptied.
repeat_previous_stage() {
  say 'The last attempt did not finish, so the previous step is repeated.'
  REPEAT='' ROUND=$((ROUND + 1)) STAGE=$((STAGE - 1)) VISITED=0 FROM=$THIS_HOST
  keep RUN_ID "$RUN.$ROUND"
  reset_progress 0
  run_stages
  exit
}
