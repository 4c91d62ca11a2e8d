# The state of a run. It travels from host to host as the word after --continue, and each host stores the latest that it
# has seen, together with its progress within a step. A host therefore never repeats a step for an old word.

# keep NAME VALUE: sets a variable for the rest of the run, on every host.
keep() {
  local entry
  local -a others=()
  for entry in "${KEPT[@]}"; do
    [[ $entry == "$1"=* ]] || others+=("$entry")
  done
  KEPT=("${others[@]}" "$1=$(encode "$2")")
  printf -v "$1" %s "$2"
}

signature() { checksum "$SCRIPT_ID $NAMENODE_HOSTS $JOURNALNODE_HOSTS $ZOOKEEPER_HOSTS $1"; }

token() {
  local IFS=, body
  body="$RUN,$STAGE,$VISITED,$(encode "$FROM")${KEPT[*]:+,}${KEPT[*]}"
  echo "$body,$(signature "$body")"
}

is_valid() { [[ $1 == *,* && $(signature "${1%,*}") == "${1##*,}" ]]; }

load_token() {
  local entry
  local -a fields
  IFS=, read -r -a fields <<< "${1%,*}"
  RUN=${fields[0]} STAGE=${fields[1]} VISITED=${fields[2]} FROM=$(decode "${fields[3]}")
  for entry in "${fields[@]:4}"; do
    [[ " $VARIABLES $SETTINGS CONFIRMED " != *" ${entry%%=*} "* ]] || keep "${entry%%=*}" "$(decode "${entry#*=}")"
  done
}

# is_later TOKEN OTHER
is_later() {
  local -a one other
  IFS=, read -r -a one <<< "$1"
  IFS=, read -r -a other <<< "$2"
  ((one[1] > other[1] || (one[1] == other[1] && one[2] > other[2])))
}

# AT is the step of this visit that is under way. Of its commands, BEGUN is the last change that was begun, and FINISHED
# the last that has succeeded. HELD is set while the step keeps a NameNode in safe mode.
reset_progress() { AT=$1 FINISHED=0 BEGUN=0 HELD=0; }

save_state() {
  [[ -z $CHECK_ONLY ]] || return 0
  printf '%s\n' "$(token)" "$AT $FINISHED $BEGUN $HELD" "$STOPPED" "$STARTED" > "$STATE.new" &&
    mv "$STATE.new" "$STATE" && return
  usage_error "$STATE cannot be written."
}

open_files() {
  local directory
  directory=$(on_this_host "$HOME/.runbook")
  STATE=$directory/$NAME-$SCRIPT_ID.state
  { mkdir -p "$directory" && : >> "$directory/$NAME.log"; } ||
    usage_error "$directory cannot be written." 'Set HOME to a directory of this user.'
  LOG=$directory/$NAME.log
  [[ -z $CHECK_ONLY ]] && type -P flock > /dev/null || return 0
  exec 9> "$directory/lock"
  flock -n 9 && return
  say 'Waiting for another runbook on this host, or for a command that an interrupted one has started.'
  flock -w 60 9 || usage_error "It still holds $directory/lock." 'Run this script again when it has ended.'
}

# Whether an argument contradicts a choice in this token.
contradicts() {
  local argument
  for argument in "${ARGUMENTS[@]}"; do
    [[ " $SETTINGS " != *" ${argument%%=*} "* && $1 == *,"${argument%%=*}"=* ]] || continue
    [[ $1 == *,"${argument%%=*}=$(encode "${argument#*=}")",* ]] || return 0
  done
  return 1
}

# A run that was replaced can go on as long as the newer one has changed nothing.
return_to_replaced_run() {
  local replaced=$STATE.${CONTINUE%%,*}
  [[ -n $CONTINUE && -e $replaced ]] || return 0
  is_later ",$FIRST_CHANGE,0" "$(head -n 1 "$STATE")" ||
    usage_error 'That run has been replaced by a newer one.' 'Run the script without --continue.'
  [[ -n $CHECK_ONLY ]] || mv "$replaced" "$STATE"
}

# Chooses between the stored run, the one after --continue, and a new one.
choose_run() {
  local stored='' progress stopped started argument
  [[ -z $CONTINUE ]] || is_valid "$CONTINUE" ||
    usage_error 'The word after --continue is incomplete, or from another script.' 'Copy it again, and use the same script on every host.'
  return_to_replaced_run
  [[ ! -e $STATE ]] || { read -r stored && read -r progress && IFS= read -r stopped && IFS= read -r started; } < "$STATE"
  [[ -z $stored || -n $AGAIN$CONTINUE ]] || is_valid "$stored" ||
    usage_error "$STATE is damaged." 'Use the last --continue that was printed, or --again.'
  is_valid "$stored" || stored=''
  # Until something is changed, other choices simply begin another run.
  if [[ -z $CONTINUE ]] && contradicts "$stored" && is_later ",$FIRST_CHANGE,0" "$stored"; then AGAIN=yes; fi
  if [[ -n $stored && (-n $AGAIN || (-n $CONTINUE && ${CONTINUE%%,*} != "${stored%%,*}")) ]]; then
    [[ $progress != *1 ]] || usage_error 'An interrupted run has left a NameNode in safe mode.' "First run: bash $NAME.sh"
    [[ $progress == '0 '* ]] || say "To return to the unfinished run instead: bash $NAME.sh --continue $stored"
    REPLACED=${stored%%,*} stored=''
  fi
  if [[ -n $stored ]]; then STOPPED=$stopped STARTED=$started; fi
  if [[ -n $stored ]] && ! is_later "${CONTINUE:-$stored}" "$stored"; then
    CONTINUE=$stored
    read -r AT FINISHED BEGUN HELD <<< "$progress"
  fi
  if [[ -n $CONTINUE ]]; then
    load_token "$CONTINUE"
    ((STAGE < ${#STAGES[@]})) || usage_error "The run $RUN is complete." 'To begin another one, add --again.'
    ! contradicts "$CONTINUE" || usage_error "The run $RUN was begun with other choices." 'Omit them, or add --again.'
  fi
  for argument in "${ARGUMENTS[@]}"; do keep "${argument%%=*}" "${argument#*=}"; done
}
