# What a run remembers of the cluster, and what it has left behind.

# without LINES PREFIX: prints the lines that do not begin with it.
without() {
  local line
  while IFS= read -r line; do [[ -z $line || $line == "$2"* ]] || printf '%s\n' "$line"; done <<< "$1"
}

# mark_down DAEMON HOW: DOWN has HOST+DAEMON+HOW on each line, the last one to stop first. HOW is the options of a
# start, or "never" if only a step of the runbook may start it.
mark_down() { mark_up "$1" && keep DOWN "$THIS_HOST+$1+$2${DOWN:+$'\n'}$DOWN"; }

mark_up() { keep DOWN "$(without "$DOWN" "$THIS_HOST+$1+")"; }

# is_down HOST DAEMON
is_down() { [[ $'\n'$DOWN == *$'\n'"$1+$2+"* ]]; }

compare_with_cluster() {
  local host daemon DIFFERENCES=''
  COMPARED=yes RUNNING=''
  while IFS=+ read -r host daemon _; do
    if [[ -n $host && $daemon != "$BUSY" ]] && is_here "$host" && has_process "$daemon"; then
      DIFFERENCES+=$'\n'"The $daemon runs here, but this run has stopped it."
    fi
  done <<< "$DOWN"
  [[ -z $USES_HDFS ]] || compare_namenodes
  [[ -z $DIFFERENCES ]] || stop 'The cluster is not as this run remembers it.' "${DIFFERENCES#?}"
  RUNNING=yes
  save_state
}

list_leftovers() {
  local host daemon how by_hand='' reserved=''
  [[ -z $ASIDE ]] || list_aside
  [[ $STATUS != complete ]] || return 0
  ((HELD == 0)) || say $'\n'"A NameNode may still be in safe mode. See the runbook leave-safe-mode."
  while IFS=+ read -r host daemon how; do
    if [[ -z $host ]] || { is_here "$host" && has_process "$daemon"; }; then continue; fi
    if [[ $how == never ]]; then reserved+=$'\n'"  The $daemon on $host"
    else by_hand+=$'\n'"  On $host: $(command_for start "$daemon" "$how")"; fi
  done <<< "$DOWN"
  [[ -z $by_hand ]] || say $'\n'"Still stopped. To start without the script, in this order:$by_hand"
  [[ -z $reserved ]] || say $'\n'"Do not start these stopped daemons by hand. Only the runbook can start them safely:$reserved"
}
