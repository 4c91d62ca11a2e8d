# What a step is made of. Each of its commands is defined as `cmd`, and then passed to one of these:
#   check     It only reads, and must succeed.
#   only_if   The rest of the step runs only where it succeeds.
#   change    It changes something. `is_done`, if defined, recognizes its result after an interruption.
#   consent   The operator must agree to what the last command printed.
#   by_hand   The operator does the work. Either `cmd` recognizes that it is done, or the script asks.
#   configure The operator changes the configuration.
#
# MODE selects the commands: run, guards (those before the first change), probe (is_done), decide (only_if), or
# release (those that end safe mode, or start what the step has stopped).

about() { ABOUT=$1; }

# run_step NUMBER MODE
run_step() {
  local STEP=$1 MODE=$2 LINE=0 HALT='' ABOUT='' HOW='' OUTDATED='' option
  local -a EVIDENCE=()
  for option in $OPTIONS; do local "$option="; done
  "step_$1"
  [[ $HALT != failed && ($MODE != decide || -z $HALT) ]]
}

# Sets a variable for each --NAME VALUE of a command, and clears the other OPTIONS, even if a caller has one as a local.
read_options() {
  LINE=$((LINE + 1))
  for option in $OPTIONS; do eval "$option="; done
  while (($# > 0)); do eval "${1#--}=\$2" && shift 2; done
  that=${that:-$towards}
  [[ -z $starts$stops ]] || HOW=$restart
  if [[ -n $CHECK_ONLY ]] && ((limit > WAIT)); then limit=$WAIT; fi
}

is_due() { [[ -z $HALT && ($MODE == run || $MODE == guards) ]] && ((LINE > FINISHED)); }

command_text() {
  local text
  text=$(declare -f cmd)
  text=${text#*$'\n'*$'\n'    }
  text=${text%$'\n'*}
  printf %s "${text//$'\n'    /$'\n'}"
}

# Finds the variables of `cmd`.
prepare() {
  local name text
  text="$(declare -f cmd is_done) $prints"
  for name in $VARIABLES; do
    [[ $text == *"$name"* && $text =~ [\$\{]$name([^A-Z_]|$) ]] || continue
    ! is_not_noted_yet || continue
    need "$name"
  done
  [[ -z $HALT ]]
}

# With --check, a variable that another host has to supply may be unknown.
is_not_noted_yet() {
  [[ -n $CHECK_ONLY && -z ${!name+known} && " $NOTED " == *" $name "* ]] || return 1
  [[ $HALT == skipped ]] || say "  not checked without $name from another host: $(fill "${that:-$ABOUT}")"
  HALT=skipped
}

begin() {
  record begin "$STEP" "$LINE"
  [[ -n $PAUSE && $MODE != release ]] || return 0
  [[ -n $PORCELAIN ]] || say "  Press Enter to run: $(fill "$(command_text)")"
  read_answer || stop 'The input has ended.'
  begin_again_if_old
}

# A client prints its error first, and a tool that logs prints it last.
excerpt() {
  printf '%s\n' "$1" | grep -avE '^[[:space:]]+at |^$' | cut -c 1-400 |
    awk '{lines[NR] = $0} END {for (i = 1; i <= NR; i++) if (i <= 4 || i > NR - 4) print lines[i]; else if (i == 5) print "..."}'
}

# read_file VARIABLE FILE: without its NUL bytes and its last newline.
read_file() {
  local part all=''
  while IFS= read -r -d '' part || [[ -n $part ]]; do all+=$part; done < "$2"
  all=${all%$'\n'}
  eval "$1=\$all"
}

attempt() {
  local status
  : > "$WORK/request-failed"
  (cmd) < /dev/null > "$WORK/out" 2> "$WORK/err"
  status=$?
  read_file OUT "$WORK/out"
  read_file ERR "$WORK/err"
  log "\$ $(fill "$(command_text)")"$'\n'"exit code $status${OUT:+$'\n'}$OUT${ERR:+$'\n'}$ERR"
  stop_if_unreadable
  PROBLEM="It exited with code $status."
  ((status == 0)) || return 1
  [[ $prints != *'{'* ]] || prints=$(fill "$prints")
  PROBLEM="It did not print \"$prints\"."
  [[ $OUT == *"$prints"* ]]
}

has_effect() {
  if declare -F is_done > /dev/null; then (is_done) < /dev/null >> "$LOG" 2>&1; return $?; fi
  if [[ -n $stops ]]; then has_process "$stops"; (($? == 1)); return $?; fi
  [[ -n $starts ]] && has_process "$starts"
}

# Waiting does not help if a daemon that this run has started has exited. --continue starts it again.
has_lost_daemon() {
  local daemon
  for daemon in $STARTED; do
    has_process "$daemon"
    (($? == 1)) || continue
    PROBLEM="The $daemon has exited. Its log says why."
    if [[ $RESTART == "$STEP $daemon "* ]]; then FINISHED=${RESTART##* }; fi
    STARTED=${STARTED/ $daemon / }
    mark_down "$daemon" "$HOW"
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

passed() {
  [[ -n $PORCELAIN ]] || return 0
  ((${#OUT} <= 400)) || OUT=$(excerpt "$OUT")
  record end "$STEP" "$LINE" ok "$OUT"
}

# failed REASON
failed() {
  local output
  output=$PROBLEM$'\n'$(excerpt "$OUT"$'\n'"$ERR")
  record end "$STEP" "$LINE" failed "$output"
  if [[ -z $CHECK_ONLY ]]; then
    stop "$1" "$(wrapped "$(fill "$ABOUT")")${ABOUT:+$'\n'}\$ $(fill "${summary:-$(command_text | head -n 1)}")"$'\n'"$output"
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
  if [[ -z ${!notes} || -n $renews ]]; then
    [[ $candidates != *,* ]] || lacks "$notes" "There are several candidates: $candidates."
    keep "$notes" "$candidates"
    record value "$notes" "$candidates"
  fi
  PROBLEM="$notes is ${!notes}, which it did not print."
  contains "$candidates" "${!notes}"
}

has_not_ended() {
  mark_up "$ended" && HELD=1
  failed "The $ended still runs, or runs again. If a supervisor restarts it, specify STOP_COMMAND and START_COMMAND."
}

report_ok() { [[ -z $that || $that == "$LAST_OK" ]] || { LAST_OK=$that && say "  ok: $(fill "$that")"; }; }

check() {
  read_options "$@"
  [[ -z $evidence ]] || remember_evidence
  is_due && [[ -z $unless ]] && prepare || return 0
  begin
  if succeeds && { [[ -z $notes ]] || take_note; } && passed; then
    [[ -z $ended ]] || BUSY=''
    [[ -n $towards ]] || report_ok
  elif [[ -n $ended && -z $CHECK_ONLY ]]; then has_not_ended
  elif [[ -n $that ]]; then failed "This could not be confirmed: $(fill "$that")."
  else failed 'A check has failed.'; fi
}

only_if() {
  read_options
  { is_due || [[ $MODE == decide ]]; } && ((BEGUN == 0)) && prepare || return 0
  begin
  attempt || HALT=skipped
  if [[ -s $WORK/request-failed ]]; then
    PROBLEM='A request has failed.'
    failed 'It is unknown whether this step applies.'
  else record end "$STEP" "$LINE" "${HALT:-applies}" ''; fi
}

change() {
  read_options "$@"
  if [[ $MODE == guards && $HALT != skipped ]] && ((LINE > FINISHED)); then
    [[ $HALT == failed ]] || { HALT='' && prepare && say "  will run: $(fill "${summary:-$(command_text)}")"; HALT=listing; }
  elif [[ $MODE == probe ]] && ((LINE == BEGUN)); then
    if prepare && has_effect; then finish_change; fi
    REPEAT=$repeats
  elif is_due || { [[ $MODE == release ]] && { [[ -n $always ]] || is_down "$THIS_HOST" "$starts"; }; }; then
    prepare
    begin
    [[ -z $aside ]] || renew_evidence
    begin_change
    say "  + $(fill "${summary:-$(command_text)}")"
    succeeds || failed 'A command has failed.'
    finish_change
    passed
  fi
  unset -f is_done
}

# What a command is about to do is stored first, because the script may be killed during it.
begin_change() {
  must_pass_on "$passes"
  [[ -z $starts ]] || RESTART="$STEP $starts $FINISHED"
  BEGUN=$LINE HELD=${holds:-$HELD} BUSY=$starts$stops STORAGE='' LAST_OK=''
  keep CHANGED yes
  [[ -z $BUSY ]] || { [[ -n $starts ]] && is_down "$THIS_HOST" "$BUSY"; } || mark_down "$BUSY" "$HOW"
  [[ -z $aside ]] || remember_aside "$of" "$(fill "$aside")" "$(fill "$within")"
  if [[ -n $moves || ($stops == namenode && $(host_of "$WAS_ACTIVE") == "$THIS_HOST") ]]; then keep WAS_ACTIVE ''; fi
  save_state
}

finish_change() {
  FINISHED=$LINE STARTED=${STARTED/ $starts$stops / }
  [[ -z $always ]] || HELD=0
  [[ -z $starts ]] || { mark_up "$starts" && STARTED+="$starts " BUSY=''; }
  save_state
  [[ -z $moves ]] || compare_with_cluster
}

# A step must not be left with writes blocked, or halfway through a restart that cannot work. It then begins again.
release_held() {
  ((HELD == 1)) && [[ $MODE != release ]] || return 0
  unset -f is_done
  say 'Undoing what this step has begun:'
  run_step "$AT" release
  reset_progress "$AT"
  save_state
}
