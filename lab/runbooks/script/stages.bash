# The way through the stages.

# find_heading STEP: sets TITLE. A heading applies up to the next one.
find_heading() { TITLE=${HEADING[$1]}; [[ -n $TITLE ]] || find_heading $(($1 - 1)); }

show_heading() {
  find_heading "$STEP"
  [[ $TITLE == "$SHOWN" ]] || { SHOWN=$TITLE && say $'\n'"$(wrapped "$(fill "$TITLE")")"; }
}

perform() {
  local STEP=$1
  show_heading
  if [[ -n $CONFIGURES ]] && ((STEP > CONFIGURES)); then await_settings 'An earlier step has changed the configuration.'; fi
  release_held
  if ((BEGUN > FINISHED)); then run_step "$STEP" probe; fi
  [[ -z $REPEAT ]] || repeat_previous_stage
  if ((STEP == DISCARDS && FINISHED == 0)); then confirm_discarding; fi
  run_step "$STEP" run
}

# The step's checks run before the question, and again after it. An earlier invocation's answer does not count.
confirm_discarding() {
  run_step "$STEP" guards
  ask irreversible "This step cannot be undone: $(fill "${TITLE#*. }")."
}

is_open() { (($1 >= AT)) && is_for "$1" "$THIS_HOST" "$VISITED"; }

visit() {
  local step
  STATUS=here
  save_state
  [[ -n $COMPARED ]] || arrive
  RUNNING=yes
  if ((STAGE == FIRST_CHANGE && VISITED == 0 && AT == 0)); then
    ask begin "The preconditions have passed on every host. The next steps change the cluster. Impact: $IMPACT"
  fi
  for step in ${STAGES[STAGE]}; do
    is_open "$step" || continue
    # Checks are repeated after an interruption.
    if ((step > AT && STAGE >= FIRST_CHANGE)); then reset_progress "$step"; fi
    perform "$step"
  done
  note_time
}

# The hosts of the remaining visits, in order.
route() {
  local stage host from=$FROM skip=$VISITED last=''
  for ((stage = STAGE; stage < ${#STAGES[@]}; stage++)); do
    for host in $(visits "$stage" "$from"); do
      if contains "$LOST_HOSTS" "$host"; then skip=$((skip - 1)) && continue; fi
      if ((skip-- <= 0)) && [[ $host != "$last" ]]; then printf ' %s' "$host" && last=$host; fi
      from=$host
    done
    skip=0
  done
}

hand_over() {
  STATUS=on:$1
  save_state
  WORD+=,$(signature "$WORD")
  record next "$1" "$WORD"
  [[ -z $PORCELAIN ]] || echo "@route$(route)"
  say
  if [[ -n $DATANODE_HOSTS$MAY_BE_LOST ]] && may_skip "$1"; then
    say "If $1 is lost, add --continue $RUN LOST_HOSTS=${LOST_HOSTS:+$LOST_HOSTS,}$1 here."
  fi
  say "Next, on $1:"
  say "  bash $NAME.sh --continue $WORD"
  exit 3
}

# A condition that is the same on every host is decided here, which can save a visit.
is_needless() { [[ " $DECIDED_ANYWHERE " == *" ${STAGES[STAGE]} "* ]] && ! run_step "${STAGES[STAGE]}" decide; }

run_stages() {
  local host last position
  while ((STAGE < ${#STAGES[@]})); do
    last=$FROM position=0
    for host in $(visits "$STAGE" "$FROM"); do
      contains "$LOST_HOSTS" "$host" || last=$host
      ((position++ >= VISITED)) || continue
      if ! contains "$LOST_HOSTS" "$host" && is_here "$host"; then THIS_HOST=$host && visit
      elif contains "$LOST_HOSTS" "$host"; then say "Skipping $host, which is lost."
      elif [[ -n $RUNNING ]] && is_needless; then :
      else hand_over "$host"; fi
      VISITED=$position
      reset_progress 0
      save_state
    done
    STAGE=$((STAGE + 1)) VISITED=0 FROM=$last
    save_state
  done
  STATUS=complete
  save_state
  say $'\n'"$NAME is complete."
  [[ -z $AFTERWARDS ]] || say "$(wrapped "Afterwards: $AFTERWARDS")"
}

# check_here STEP...: runs what only reads in these steps, and prints where else to do that.
check_here() {
  local step host name status=0 elsewhere='' choices=''
  for step; do
    STEP=$step
    for host in $(items "${HOSTS[step]}"); do
      if is_here "$host"; then THIS_HOST=$host
      elif ! contains "$elsewhere" "$host"; then elsewhere+=${elsewhere:+,}$host; fi
    done
    is_for "$step" "$THIS_HOST" 0 || continue
    show_heading
    run_step "$step" guards || status=1
  done
  for name in $CHOICES $NOTED; do
    [[ -z ${!name} || -n $RUN ]] || choices+=" $name=$(printf %q "${!name}")"
  done
  [[ -z $elsewhere ]] || say $'\n'"Also run on ${elsewhere//,/, }: bash $NAME.sh --check$choices"
  return "$status"
}

check_only() {
  local host step status=0
  local -a steps
  if ((STAGE < FIRST_CHANGE)); then
    read -r -a steps <<< "${STAGES[*]:0:FIRST_CHANGE}"
    check_here "${steps[@]}"
    return $?
  fi
  host=$(visits "$STAGE" "$FROM" | sed -n "$((VISITED + 1))p")
  if is_here "${host:-$FROM}"; then
    THIS_HOST=${host:-$FROM}
    compare_with_cluster
    for step in ${STAGES[STAGE]}; do
      is_open "$step" || continue
      STEP=$step
      show_heading
      run_step "$step" guards || status=1
      break
    done
  fi
  reset_progress 0
  read -r -a steps <<< "$STANDING" && { check_here "${steps[@]}" || status=1; }
  return "$status"
}
