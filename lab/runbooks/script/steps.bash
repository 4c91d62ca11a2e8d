# What a step is made of. Each of its commands is defined as `cmd`, and then passed to one of these:
#   check     It only reads, and must succeed.
#   only_if   The rest of the step runs only where it succeeds.
#   change    It changes something. `is_done`, if defined, recognizes its result after an interruption.
#   consent   The operator must agree to what the last command printed.
#   by_hand   The operator does the work. Either `cmd` recognizes that it is done, or the script asks.
#   configure The operator changes the configuration.
#
# MODE selects the commands: run, guards (those before the first change), probe (is_done) or release (--always).

about() { ABOUT=$1; }

# run_step NUMBER MODE
run_step() {
  local STEP=$1 MODE=$2 LINE=0 HALT='' ABOUT=''
  "step_$1"
  [[ $HALT != failed ]]
}

# Reads the options of a command into the caller's variables.
read_options() {
  LINE=$((LINE + 1)) that='' quiet='' prints='' limit=0 notes='' summary='' starts='' stops='' holds='' always=''
  while (($# > 0)); do
    case $1 in
      --that) that=$2 ;;
      --quiet) quiet=$2 ;;
      --prints) prints=$2 ;;
      --wait) limit=$2 ;;
      --notes) notes=$2 ;;
      --summary) summary=$2 ;;
      --starts) starts=$2 ;;
      --stops) stops=$2 ;;
      --holds) holds=$2 ;;
      --always) always=$2 ;;
    esac
    shift 2
  done
  if [[ -n $CHECK_ONLY ]] && ((limit > WAIT)); then limit=$WAIT; fi
}

is_due() { [[ -z $HALT && ($MODE == run || $MODE == guards) ]] && ((LINE > FINISHED)); }

# text_of FUNCTION: its body.
text_of() { declare -f "$1" | sed -E '1,2d; $d; s/^    //'; }

# Finds the variables of a command. With --check, one that another host has to supply may be unknown.
prepare() {
  local name
  for name in $(variables_in "$(declare -f cmd is_done) $prints"); do
    if [[ -n $CHECK_ONLY && -z ${!name+known} && " $NOTED " == *" $name "* ]]; then
      [[ $HALT == skipped ]] || say "  not checked without $name from another host: $(fill "${that:-$ABOUT}")"
      HALT=skipped
    else need "$name"; fi
  done
  [[ -z $HALT ]]
}

begin() {
  record begin "$STEP" "$LINE"
  [[ -n $PAUSE && $MODE != release ]] || return 0
  [[ -n $PORCELAIN ]] || say "  Press Enter to run: $(fill "$(text_of cmd)")"
  read -r || stop 'The input has ended.'
}

# A client prints its error first, and a tool that logs prints it last.
excerpt() {
  cat "$@" | tr -d '\000' | grep -avE '^[[:space:]]+at |^$' | cut -c 1-400 |
    awk '{lines[NR] = $0} END {for (i = 1; i <= NR; i++) if (i <= 4 || i > NR - 4) print lines[i]; else if (i == 5) print "..."}'
}

attempt() {
  local status
  rm -f "$WORK/request-failed"
  (cmd) < /dev/null > "$WORK/out" 2> "$WORK/err"
  status=$?
  log "\$ $(fill "$(text_of cmd)")"$'\n'"exit code $status"
  cat "$WORK/out" "$WORK/err" >> "$LOG"
  stop_if_unreadable
  PROBLEM="It exited with code $status."
  ((status == 0)) || return 1
  [[ -n $prints ]] || return 0
  PROBLEM="It did not print \"$(fill "$prints")\"."
  grep -aqF -- "$(fill "$prints")" "$WORK/out"
}

has_effect() {
  if declare -F is_done > /dev/null; then (is_done) < /dev/null >> "$LOG" 2>&1
  elif [[ -n $starts ]]; then has_process "$starts"
  elif [[ -n $stops ]]; then has_process "$stops"; (($? == 1))
  else return 1; fi
}

# Waiting does not help if a daemon that this run has started has exited. The next run then starts it again.
has_lost_daemon() {
  local daemon
  for daemon in $STARTED; do
    has_process "$daemon"
    (($? == 1)) || continue
    PROBLEM="The $daemon has exited. Its log says why."
    if [[ $RESTART == "$STEP $daemon "* ]]; then FINISHED=${RESTART##* }; fi
    STARTED=${STARTED/ $daemon / }
    save_state
    return 0
  done
  return 1
}

# Repeats the command for up to `limit` seconds.
succeeds() {
  local since=$SECONDS round=0
  until attempt; do
    if has_effect; then return 0; fi
    ((SECONDS - since < limit)) || return 1
    if ((SECONDS - since >= 10)) && has_lost_daemon; then return 1; fi
    if ((++round == 3)); then say "  waiting up to $limit s: $(fill "${that:-$ABOUT}" | sed 's/[.] .*//')"; fi
    if ((round < 10)); then sleep 0.3; else sleep 2; fi
  done
}

passed() { record end "$STEP" "$LINE" ok "$(excerpt "$WORK/out")"; }

# failed REASON
failed() {
  local output
  output=$PROBLEM$'\n'$(excerpt "$WORK/out" "$WORK/err")
  record end "$STEP" "$LINE" failed "$output"
  if [[ -z $CHECK_ONLY ]]; then
    stop "$1" "$(wrapped "$(fill "$ABOUT")")"$'\n'"\$ $(fill "$(text_of cmd | head -n 1)")"$'\n'"$output"
  fi
  say "  FAILED: $(fill "${that:-$ABOUT}")"
  indented "  ${output//$'\n'/$'\n'  }"
  HALT=failed
}

# The command has printed the candidates for a variable.
take_note() {
  local candidates
  candidates=$(grep . "$WORK/out" | paste -s -d , -)
  PROBLEM="It printed no value for $notes."
  [[ -n $candidates ]] || return 1
  if [[ -z ${!notes} ]]; then
    [[ $candidates != *,* ]] || lacks "$notes" "There are several candidates: $candidates."
    keep "$notes" "$candidates"
    record value "$notes" "$candidates"
  fi
  PROBLEM="$notes is ${!notes}, which it did not print."
  contains "$candidates" "${!notes}"
}

check() {
  local that quiet prints limit notes summary starts stops holds always
  read_options "$@"
  is_due && prepare || return 0
  begin
  if succeeds && { [[ -z $notes ]] || take_note; }; then
    passed
    [[ -z $that || -n $quiet || $that == "$CONFIRMED_LAST" ]] || say "  ok: $(fill "$that")"
    [[ -z $that || -n $quiet ]] || CONFIRMED_LAST=$that
  elif [[ -n $that ]]; then failed "This could not be confirmed: $(fill "$that")."
  else failed 'A check has failed.'; fi
}

only_if() {
  local that='' prints=''
  LINE=$((LINE + 1))
  is_due && ((BEGUN == 0)) && prepare || return 0
  begin
  attempt || HALT=skipped
  if [[ -e $WORK/request-failed ]]; then
    PROBLEM='A request has failed.'
    failed 'It is unknown whether this step applies.'
  else record end "$STEP" "$LINE" "${HALT:-applies}" ''; fi
}

change() {
  local that quiet prints limit notes summary starts stops holds always
  read_options "$@"
  if [[ $MODE == guards && $HALT != skipped ]] && ((LINE > FINISHED)); then
    [[ $HALT == failed ]] || { HALT='' && prepare && say "  will run: $(fill "${summary:-$(text_of cmd)}")"; HALT=listing; }
  elif [[ $MODE == probe ]] && ((LINE == BEGUN)); then
    if prepare && has_effect; then finish_change; fi
  elif [[ $MODE == release && -n $always ]] || is_due; then
    prepare
    begin
    [[ -z $starts ]] || RESTART="$STEP $starts $FINISHED"
    BEGUN=$LINE HELD=${holds:-$HELD}
    save_state
    CONFIRMED_LAST=''
    say "  + $(fill "${summary:-$(text_of cmd)}")"
    succeeds || failed 'A command has failed.'
    finish_change
    passed
  fi
  unset -f is_done
}

finish_change() {
  FINISHED=$LINE
  [[ -z $always ]] || HELD=0
  STOPPED=${STOPPED/ ${starts:-$stops} / } STARTED=${STARTED/ ${starts:-$stops} / }
  [[ -z $stops ]] || STOPPED+="$stops "
  [[ -z $starts ]] || STARTED+="$starts "
  save_state
}

# Writes must not stay blocked when a step is left. The step then begins again, because clients may have written.
release_held() {
  ((HELD == 1)) && [[ $MODE != release ]] || return 0
  unset -f is_done
  say 'Leaving the safe mode that this step has entered:'
  run_step "$AT" release
  reset_progress "$AT"
  save_state
}

# ask KIND QUESTION [EVIDENCE]: a consent counts for the whole run, but only for the same question and evidence.
ask() {
  local code answer='' remedy
  code=$(checksum "$RUN $2 $3")
  [[ $CONFIRMED != *:"$code":* ]] || return 0
  [[ $CONFIRM != "$code" ]] || answer=yes
  say
  say "$(wrapped "$2")"
  indented "$3"
  record ask "$1" "$code"
  if [[ -z $answer && (-t 0 || -n $PAUSE) ]]; then
    say 'Type yes to go on:'
    read -r answer
  fi
  log "answer: $answer"
  if [[ $answer != yes ]]; then
    remedy="--confirm $code"
    [[ $1 != begin ]] || remedy=--yes
    wait_for_operator "To go on, run again here: bash $NAME.sh $remedy"
  fi
  [[ $1 != consent ]] || keep CONFIRMED "$CONFIRMED:$code:"
  save_state
  forget_host
}

wait_for_operator() {
  say "$1"
  exit 4
}

# consent QUESTION
consent() {
  local evidence=''
  ((LINE == 0)) || evidence=$(cat "$WORK/out" 2> /dev/null)
  if ! begin_operators_part; then
    if is_due; then indented "$evidence"; fi
    return 0
  fi
  ask consent "$1" "$evidence"
  record end "$STEP" "$LINE" ok confirmed
}

begin_operators_part() {
  LINE=$((LINE + 1))
  is_due || return 1
  [[ -z $CHECK_ONLY ]] || { say "  will wait for you: $(fill "$ABOUT")" && return 1; }
  record begin "$STEP" "$LINE"
  [[ -z $PAUSE || -z $PORCELAIN ]] || read -r
  return 0
}

# by_hand asked|recognized
by_hand() {
  local that='' prints=''
  begin_operators_part || return 0
  if [[ $1 == asked ]]; then ask manual "On $THIS_HOST: $(fill "$ABOUT") Is that done?"
  else
    forget_host
    prepare
    until attempt; do
      await "$(wrapped "On $THIS_HOST: $(fill "$ABOUT")")"
      prepare
    done
  fi
  record end "$STEP" "$LINE" ok ''
}

await() {
  say
  say "$1"
  record await
  [[ -t 0 || -n $PAUSE ]] || wait_for_operator "Then run again here: bash $NAME.sh"
  say 'Press Enter when that is done:'
  read -r || wait_for_operator "Then run again here: bash $NAME.sh"
  forget_host
}

# wants KEY VALUE: prints the property unless this host's configuration has it.
wants() {
  local key value id=''
  key=$(fill "$1") value=$(fill "$2")
  [[ -n $key ]] || return 0
  ! contains "$NAMENODE_HOSTS" "$THIS_HOST" || id=$(counterpart "$THIS_HOST" "$NAMENODE_HOSTS" "$NAMENODE_IDS")
  [[ $(setting "$key" "$id" | tr -d '[:space:]') != "$(tr -d '[:space:]' <<< "$value")" ]] || return 0
  # A new RPC address may be in either key.
  [[ $key != *.servicerpc-address.* || $(setting "${key/servicerpc/rpc}") != "$value" ]] || return 0
  value=$(sed 's/&/\&amp;/g; s/</\&lt;/g' <<< "$value")
  echo "  <property><name>$key</name><value>$value</value></property>"
}

# for_each_namenode FUNCTION
for_each_namenode() {
  local THIS_ID THIS_NEW_RPC
  for THIS_ID in $(items "$NAMENODE_IDS"); do
    find_THIS_NEW_RPC
    "$1"
  done
}

# Waits until this host's configuration has what `settings` wants. Every later step checks that on its own host.
await_settings() {
  local missing name
  for name in $SETTINGS_NEED; do need "$name"; done
  while missing=$(settings) && stop_if_unreadable && [[ -n $missing ]]; do
    await "$(wrapped "$1 On $THIS_HOST, the configuration still lacks:")"$'\n'"$missing"
    for name in $SETTINGS_NEED; do need "$name"; done
  done
}

configure() {
  begin_operators_part || return 0
  forget_host
  await_settings "$(fill "$ABOUT") Do it on every host."
  record end "$STEP" "$LINE" ok ''
}
