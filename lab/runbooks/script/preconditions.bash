# Until its first change, a run rests on its preconditions, and a wait outdates them.

# CHECKED_AT is the time at which the run last began to wait, for the next host or for an answer.
note_time() { [[ -n $CHANGED ]] || keep CHECKED_AT "$(date +%s)"; }

# begin_again_if_old [ANSWER]
begin_again_if_old() {
  [[ -z $CHANGED$CHECK_ONLY && -n $CHECKED_AT ]] && (($(date +%s) - CHECKED_AT > MAX_PAUSE)) || return 0
  say "The run has waited for more than MAX_PAUSE=$MAX_PAUSE seconds."
  begin_again "$1"
}

# begin_again [ANSWER]: that is "yes", or the code of the question that the operator has just answered. The run keeps
# its choices, and forgets what its steps have printed.
begin_again() {
  say 'It has changed nothing, so it checks its preconditions again.'
  keep AGREED "$1"
  [[ ! $CONFIRM =~ ^[0-9]+$ ]] || keep CONFIRMED "$CONFIRMED:$CONFIRM:"
  forget_notes
  unset -f is_done
  forget_host
  note_time
  ROUND=$((ROUND + 1)) STAGE=0 VISITED=0 FROM=$THIS_HOST SHOWN=''
  reset_progress 0
  run_stages
  exit
}

# The first visit of an invocation.
arrive() {
  local answer=$CONFIRM
  compare_with_cluster
  [[ -z $YES ]] || answer=yes
  if [[ -z $CHANGED && -n $RESUMED ]]; then begin_again "$answer"; else begin_again_if_old; fi
}
