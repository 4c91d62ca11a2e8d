# Old contents are renamed to PATH.aside-RUN_ID, and never deleted.

# remember_aside DAEMON NAME DIRECTORIES: ASIDE has HOST+DAEMON+PATH.aside-RUN_ID on each line.
remember_aside() {
  local dir entry dirs=$3
  [[ $1 != namenode ]] || dirs=$(items "$3")
  while IFS= read -r dir; do
    entry=$THIS_HOST+$1+$dir/$2.aside-$RUN_ID
    [[ ! -e $dir/$2 || $'\n'$ASIDE$'\n' == *$'\n'"$entry"$'\n'* ]] || keep ASIDE "$ASIDE${ASIDE:+$'\n'}$entry"
  done <<< "$dirs"
  [[ $1 != namenode ]] || keep POOLS "$(without "$POOLS" "$(counterpart "$THIS_HOST" "$NAMENODE_HOSTS" "$NAMENODE_IDS")+")"
}

# The commands are offered only while nothing has taken the place of the old contents, and they do nothing later.
list_aside() {
  local host daemon path now places='' lines='' replaced=''
  while IFS=+ read -r host daemon path; do
    if [[ ! -e $path ]] && is_here "$host"; then continue; fi
    places+=$'\n'"  $host:$path" now=${path%.aside-*}
    if [[ -e $now || $STATUS == complete ]] || ! is_here "$host"; then replaced=yes; fi
    [[ -z $daemon ]] || { is_down "$host" "$daemon" && ! has_process "$daemon"; } || replaced=yes
    lines+=$'\n'$(printf '    test -e %q || mv -n %q %q' "$now" "$path" "$now")
  done <<< "$ASIDE"
  [[ -n $places ]] || return 0
  say $'\n'"The old contents are kept until you delete them:$places"
  if [[ -z $replaced ]]; then say "To put them back:"$'\n'"  On ${ASIDE%%+*}:$lines"
  else say 'Do not put them back once a daemon has run without them: it would forget what it has acknowledged.'; fi
}

# EVIDENCE has the checks of this step that show why its storage is dispensable, as code that defines each again.
remember_evidence() {
  EVIDENCE+=("$(declare -f cmd; printf 'that=%q prints=%q limit=%q' "$that" "$prints" "$limit")")
  is_due || OUTDATED=yes
}

# Repeats them if they have passed before this invocation, or before a wait for the operator.
renew_evidence() {
  [[ -n $OUTDATED ]] || return 0
  local code change that prints limit summary=''
  change=$(declare -f cmd)
  for code in "${EVIDENCE[@]}"; do
    eval "$code"
    prepare
    succeeds || failed "This could not be confirmed: $(fill "${that:-the $of is stopped}")."
    report_ok
  done
  eval "$change"
  OUTDATED=''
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
