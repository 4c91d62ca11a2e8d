# Which run a command means. One that has changed the cluster goes on only if the operator says so.

begin_run() {
  RUN=$(date -u +%Y%m%d-%H%M%S).$$ FROM=$THIS_HOST STATUS=here
  keep OWNER "${SUDO_USER:-$(id -un)}@$THIS_HOST"
  save_state
  echo "$RUN" > "$RUNS/last-$SCRIPT_ID"
}

show_run() {
  local began minutes age='at an unknown time' step next
  if began=$(date -u -d "${RUN:0:8} ${RUN:9:2}:${RUN:11:2}:${RUN:13:2}" +%s 2> /dev/null); then
    minutes=$((($(date +%s) - began) / 60))
    age="$((minutes / 1440)) d $((minutes / 60 % 24)) h $((minutes % 60)) min ago"
  fi
  say "The run $RUN of $NAME is unfinished. ${OWNER:-An unknown user} began it $age."
  if [[ $WRITER == 0.6.0 ]]; then say "  Its script is from halab 0.6.0, and can erase data. $LOG has its changes."
  elif [[ ${WRITER:-$SCRIPT_ID} != "$SCRIPT_ID" ]]; then say "  It belongs to another script. $LOG has its changes."
  else
    next=$(heading "${STAGES[STAGE]%% *}")
    for step in "${HEADING[@]}"; do [[ $step != "$next" ]] && say "  done: $(fill "$step")" || break; done
    say "  next: $(fill "$next")"
  fi
  [[ $STATUS != on:* ]] || say "  It went on to ${STATUS#on:}, where it may have got further or completed."
}

list_choices() {
  [[ ${WRITER:-$SCRIPT_ID} != "$SCRIPT_ID" ]] || say "To go on with it:  bash $NAME.sh --continue $RUN"
  say "To end it:         bash $NAME.sh --abandon"
}

# end_run FILE STATUS
end_run() {
  STATUS=$2
  if [[ $WRITER == 0.6.0 ]]; then mv -n "$1" "$1.$RUN" || exit 1; else save_state; fi
  say "It is now $2. Nothing has been undone."
}

# A host takes part in one run at a time. This runs in a subshell, and fails if the run in this file is in the way.
settle_other_run() {
  load_state "$1"
  [[ $STATUS == here && -n $CHANGED ]] || return 0
  show_run
  if [[ -n $ABANDON ]]; then end_run "$1" abandoned
  elif [[ -z $AGAIN ]]; then list_choices
  else
    end_run "$1" replaced
    [[ $WRITER != "$SCRIPT_ID" ]] || say "To return to the unfinished run instead: bash $NAME.sh --continue $RUN"
  fi
  list_leftovers
  : > "$WORK/settled"
  [[ -n $ABANDON$AGAIN ]] || exit 4
}

# Whether the word after --continue is further on than the state that has been loaded.
is_further() {
  local -a word
  IFS=, read -r -a word <<< "$CONTINUE"
  ((word[2] != ROUND ? word[2] > ROUND : word[3] != STAGE ? word[3] > STAGE : word[4] > VISITED))
}

# Loads the run that --continue names, or else the last one of this script.
load_run() {
  local last='' own=$CONTINUE file
  [[ ! -e $RUNS/last-$SCRIPT_ID ]] || read -r last < "$RUNS/last-$SCRIPT_ID"
  case $CONTINUE in
    '' | last) [[ -n $AGAIN ]] && own='' || own=$last ;;
    *,*) own=${CONTINUE#*,} own=${own%%,*} ;;
  esac
  if [[ $CONTINUE == *,* ]]; then [[ $(signature "${CONTINUE%,*}") == "${CONTINUE##*,}" ]]
  else [[ -z $CONTINUE || ($own =~ ^[0-9.-]+$ && -f $RUNS/$own) ]]; fi ||
    usage_error 'The word after --continue is incomplete, from another script, or names no run of this host.' \
      'Copy it again, and use the same script on every host.'
  for file in "$RUNS"/[0-9]* "${LOG%.log}"-????????.state; do
    [[ ! -e $file || $file == "$RUNS/$own" || -n $CHECK_ONLY ]] || (settle_other_run "$file") || exit
  done
  [[ -z $own || $own == "$last" || ! -f $RUNS/$last ]] || (load_state "$RUNS/$last" && [[ -z $CHANGED ]]) || last=changed
  [[ ! -f $RUNS/$own ]] || load_state "$RUNS/$own"
  [[ ${WRITER:-$SCRIPT_ID} == "$SCRIPT_ID" ]] || usage_error "The run $RUN belongs to another script."
  [[ $STATUS != replaced || $last != changed ]] || STATUS=abandoned
  if [[ $CONTINUE == *,* && $STATUS != complete && $STATUS != abandoned ]] && { [[ -z $RUN ]] || is_further; }; then
    load_word "${CONTINUE%,*}"
  fi
}

# Begins a new run, with what the operator specified for the one that has been loaded if a list of names is given.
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
    if [[ -n $RUN && $STATUS != complete && $STATUS != abandoned ]]; then show_run && end_run '' abandoned
    elif [[ ! -e $WORK/settled ]]; then say "This host knows no unfinished run of $NAME."; fi
    exit 0
  elif [[ $STATUS == complete || $STATUS == abandoned ]]; then
    [[ -n $CONTINUE || ($STATUS == complete && -z $CHECK_ONLY) ]] || start_anew ''
    usage_error "The run $RUN is $STATUS." 'To begin another one, run the script with --again.'
  elif [[ -n $RUN && -z $CONTINUE ]]; then
    show_run
    if [[ -z $CHANGED && $STATUS == here ]]; then
      # --yes answers the question before the first change. Otherwise the preconditions are checked again.
      [[ -n $YES && $STAGE == "$FIRST_CHANGE" && $AT == 0 && -z $(contradiction) ]] ||
        { say 'It has changed nothing, so this begins again.' && start_anew "${GIVEN//:/ }"; }
    elif [[ -z $CHECK_ONLY ]]; then
      list_choices
      say "To begin another:  bash $NAME.sh --again"
      exit 4
    fi
  fi
  [[ -z $(contradiction) ]] || usage_error "The run $RUN was begun with another $(contradiction)." 'Omit that, or use --again.'
  [[ -z $RUN || -n $CHECK_ONLY ]] || echo "$RUN" > "$RUNS/last-$SCRIPT_ID"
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
