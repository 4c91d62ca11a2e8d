# Which run a command means. One that has changed the cluster goes on only if the operator says so.

begin_run() {
  RUN=$(date -u +%Y%m%d-%H%M%S).$$ FROM=$THIS_HOST STATUS=here
  keep BEGAN "$(date +%s)"
  keep OWNER "${SUDO_USER:-$(id -un)}@$THIS_HOST"
  save_state
  echo "$RUN" > "$LAST"
}

show_run() {
  local step age minutes=$((($(date +%s) - ${BEGAN:-0}) / 60))
  age="$((minutes / 1440)) d $((minutes / 60 % 24)) h $((minutes % 60)) min ago"
  [[ -n $BEGAN ]] || age="at ${RUN%.*}"
  say "The run $RUN of $NAME is unfinished. ${OWNER:-An unknown user} began it $age."
  if [[ $WRITER == 0.6.0 ]]; then say "  Do not continue it: the scripts of halab 0.6.0 can erase data. See $LOG"
  elif [[ $WRITER != "$SCRIPT_ID" ]]; then say "  It belongs to another script. See $LOG"
  else
    find_heading "${STAGES[STAGE]%% *}"
    for step in "${HEADING[@]}"; do [[ $step != "$TITLE" ]] || break; say "  done: $(fill "$step")"; done
    say "  next: $(fill "$TITLE")"
  fi
  [[ $STATUS != on:* ]] || say "  It went on to ${STATUS#on:}, where it may have got further or completed."
}

list_choices() {
  [[ $WRITER != "$SCRIPT_ID" ]] || say "To go on with it:  bash $NAME.sh --continue $RUN"
  say "To end it:         bash $NAME.sh --abandon"
}

# A host takes part in one run at a time. This runs in a subshell, and fails if the run in this file is in the way.
settle_other_run() {
  load_state "$1"
  [[ $STATUS == here && -n $CHANGED ]] || return 0
  show_run
  if [[ -n $ABANDON ]]; then STATUS=abandoned && say 'It is now abandoned.'
  elif [[ -z $AGAIN ]]; then list_choices
  else STATUS=replaced && list_choices; fi
  list_leftovers
  [[ $STATUS != here ]] || exit 4
  if [[ $WRITER == 0.6.0 ]]; then mv -n "$1" "$1.$RUN"; else save_state; fi
}

word_is_further() {
  local -a word
  IFS=, read -r -a word <<< "$CONTINUE"
  ((word[2] != ROUND ? word[2] > ROUND : word[3] != STAGE ? word[3] > STAGE : word[4] > VISITED))
}

# Loads the run that --continue names, or else the last one of this script.
load_run() {
  local own=$CONTINUE file
  case $CONTINUE in
    '' | last) own='' && [[ -z $AGAIN && -e $LAST ]] && read -r own < "$LAST" ;;
    *,*) own=${CONTINUE#*,} own=${own%%,*} ;;
  esac
  if [[ $CONTINUE == *,* ]]; then [[ $(signature "${CONTINUE%,*}") == "${CONTINUE##*,}" ]]
  else [[ -z $CONTINUE || ($own =~ ^[0-9.-]+$ && -f $RUNS/$own) ]]; fi ||
    usage_error 'The word after --continue is incomplete or unknown.' 'Copy it again, and use one script on every host.'
  for file in "$RUNS"/[0-9]* "${LOG%.log}"-????????.state; do
    [[ ! -e $file || $file == "$RUNS/$own" || -n $CHECK_ONLY ]] || (settle_other_run "$file") || exit
  done
  [[ ! -f $RUNS/$own ]] || load_state "$RUNS/$own"
  [[ $WRITER == "$SCRIPT_ID" ]] || usage_error "The run $RUN belongs to another script."
  [[ $STATUS == complete || $STATUS == abandoned ]] && ENDED=yes || ENDED=''
  if [[ $CONTINUE == *,* && -z $ENDED ]] && { [[ -z $RUN ]] || word_is_further; }; then load_word "${CONTINUE%,*}"
  else RESUMED=$RUN; fi
}

# start_anew NAMES: begins a new run with these values of the present one.
start_anew() {
  local name
  local -a given=()
  for name in $1; do given+=("$name=${!name}"); done
  rm -rf "$WORK"
  exec "$BASH" "$SELF" --again "${given[@]}" "${WORDS[@]}"
}

choose_run() {
  local argument name
  # The code of a question names its run.
  [[ -z $CONFIRM || -n $CONTINUE$AGAIN ]] || CONTINUE=last
  load_run
  if [[ -n $ABANDON ]]; then
    if [[ -n $RUN && -z $ENDED ]]; then show_run && STATUS=abandoned && save_state && say 'It is now abandoned.'
    else CHANGED='' && say "This host now has no unfinished run of $NAME."; fi
    exit 0
  elif [[ -n $ENDED ]]; then
    [[ -n $CONTINUE || ($STATUS == complete && -z $CHECK_ONLY) ]] || start_anew ''
    usage_error "The run $RUN is $STATUS." 'To begin another one, run the script with --again.'
  elif [[ -n $RUN && -z $CONTINUE ]]; then
    show_run
    if [[ -z $CHANGED && $STATUS == here ]]; then
      # --yes answers the question before the first change. The preconditions are checked again in either case.
      [[ -n $YES && $STAGE == "$FIRST_CHANGE" && $AT == 0 && -z $(contradiction) ]] ||
        { say 'It has changed nothing, so this begins again.' && start_anew "${GIVEN//:/ }"; }
    elif [[ -z $CHECK_ONLY ]]; then
      list_choices
      say "To begin another:  bash $NAME.sh --again"
      exit 4
    fi
  fi
  [[ -z $(contradiction) ]] || usage_error "The run $RUN was begun with another $(contradiction)." 'Omit that, or use --again.'
  [[ -z $RUN || -n $CHECK_ONLY ]] || echo "$RUN" > "$LAST"
  for argument in "${ARGUMENTS[@]}"; do
    name=${argument%%=*}
    keep "$name" "${argument#*=}"
    [[ :$GIVEN: == *:"$name":* ]] || keep GIVEN "${GIVEN:+$GIVEN:}$name"
  done
}

# Prints the name of an argument that contradicts a value of the run.
contradiction() {
  local argument name
  for argument in "${ARGUMENTS[@]}"; do
    name=${argument%%=*}
    [[ " $SETTINGS " == *" $name "* || " ${KEPT[*]}" != *" $name="* || $argument == "$name=${!name}" ]] || echo "$name"
  done
}
