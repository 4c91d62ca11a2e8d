# What the script asks the operator, and waits for.

# ask KIND QUESTION [EVIDENCE]: --yes answers the kinds begin and change. A consent counts for the whole run, but only
# for the same question and evidence. The answer to begin lasts through one repetition of the preconditions. Any other
# answer counts only for this command.
ask() {
  local code answer='' remedy=''
  if [[ $1 == begin || $1 == change ]]; then [[ -z $YES ]] && remedy=--yes || return 0; fi
  code=$(checksum "$RUN $2 $3")
  [[ $1 != consent || $CONFIRMED != *:"$code":* ]] || return 0
  [[ $1 != begin || ($AGREED != yes && $AGREED != "$code") ]] || return 0
  [[ $CONFIRM != "$code" ]] || answer=yes
  say
  say "$(wrapped "$2")"
  indented "$3"
  record ask "$1" "$code"
  if [[ -z $answer && (-t 0 || -n $PAUSE) ]]; then
    say 'Type yes to go on:'
    read_answer
    answer=$ANSWER COMPARED=''
  fi
  log "answer: $answer"
  [[ $answer == yes ]] || wait_for_operator " ${remedy:---confirm $code}"
  [[ $1 != consent ]] || keep CONFIRMED "$CONFIRMED:$code:"
  save_state
  [[ $1 == begin ]] || forget_host
  [[ -n $COMPARED ]] || { compare_with_cluster && begin_again_if_old "$code"; }
}

# Sets ANSWER. Whatever this step has checked so far may be false afterwards.
read_answer() {
  note_time
  OUTDATED=yes
  read -r ANSWER
}

wait_for_operator() {
  save_state
  say "To go on, run here: bash $NAME.sh --continue $RUN$1"
  exit 4
}

# consent QUESTION
consent() {
  ((LINE > 0)) || OUT=''
  if ! begin_operators_part; then
    if is_due; then indented "$OUT"; fi
    return 0
  fi
  ask consent "$1" "$OUT"
  record end "$STEP" "$LINE" ok confirmed
}

begin_operators_part() {
  read_options
  is_due || return 1
  [[ -z $CHECK_ONLY ]] || { say "  will wait for you: $(fill "$ABOUT")" && return 1; }
  ((STAGE < FIRST_CHANGE)) || keep CHANGED yes
  record begin "$STEP" "$LINE"
  [[ -z $PAUSE || -z $PORCELAIN ]] || read -r
  return 0
}

# by_hand asked|recognized
by_hand() {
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
  [[ -t 0 || -n $PAUSE ]] || wait_for_operator ''
  say 'Press Enter when that is done:'
  read -r || wait_for_operator ''
  forget_host
  compare_with_cluster
}
