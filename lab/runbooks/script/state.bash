# The state of a run. It travels from host to host as the word after --continue, and each host stores the latest that it
# has seen, together with its progress within a step. A host therefore never repeats a step for an old word. The word
# and each stored line begin with the version of their format, which is 2.

# keep NAME VALUE: sets a variable for the rest of the run, on every host.
keep() {
  local entry
  local -a others=()
  for entry in "${KEPT[@]}"; do
    [[ $entry == "$1"=* ]] || others+=("$entry")
  done
  KEPT=("${others[@]}")
  [[ -z $2 && " $REMEMBERED " == *" $1 "* ]] || KEPT+=("$1=$(encode "$2")")
  printf -v "$1" %s "$2"
}

word() { (IFS=, && echo "2,$RUN,$ROUND,$STAGE,$VISITED,$(encode "$FROM")${KEPT[*]:+,}${KEPT[*]}"); }

signature() { checksum "$SCRIPT_ID $NAMENODE_HOSTS $JOURNALNODE_HOSTS $ZOOKEEPER_HOSTS $1"; }

signed_word() { echo "$(word),$(signature "$(word)")"; }

load_word() {
  local entry
  local -a fields
  IFS=, read -r -a fields <<< "$1"
  RUN=${fields[1]} ROUND=${fields[2]} STAGE=${fields[3]} VISITED=${fields[4]} FROM=$(decode "${fields[5]}") KEPT=()
  for entry in $REMEMBERED; do printf -v "$entry" %s ''; done
  for entry in "${fields[@]:6}"; do
    [[ " $VARIABLES $SETTINGS $REMEMBERED " != *" ${entry%%=*} "* ]] || keep "${entry%%=*}" "$(decode "${entry#*=}")"
  done
  reset_progress 0
}

# AT is the step of this visit that is under way. Of its commands, BEGUN is the last change that was begun, and FINISHED
# the last that has succeeded. HELD is set while the step must not be left as it is, and BUSY is a daemon that is being
# started or stopped.
reset_progress() { AT=$1 FINISHED=0 BEGUN=0 HELD=0 BUSY=''; }

# A run has one file on each host. A line is appended at each change, and the last complete one counts.
save_state() {
  [[ -n $CHECK_ONLY ]] ||
    printf '\n%s|.' "2|${WRITER:-$SCRIPT_ID}|$STATUS|$AT $FINISHED $BEGUN $HELD $BUSY|$STARTED|$STORAGE|$(word)" >> "$RUNS/$RUN" ||
    usage_error "$RUNS/$RUN cannot be written."
}

load_state() {
  local line last='' progress word
  if [[ $1 == *.state ]]; then load_first_format "$1"; return; fi
  while IFS= read -r line || [[ -n $line ]]; do [[ $line != *'|.' ]] || last=$line; done < "$1"
  [[ $last == 2\|* ]] || usage_error "$1 is damaged, or from a newer release of halab." 'Read the log, and move that file away.'
  IFS='|' read -r _ WRITER STATUS progress STARTED STORAGE word _ <<< "$last"
  load_word "$word"
  read -r AT FINISHED BEGUN HELD BUSY <<< "$progress"
}

# The scripts of halab 0.6.0 stored a word, the progress, and the daemons that they had stopped on this host.
load_first_format() {
  local word stopped daemon THIS_HOST=$OWN_NAME
  { read -r word && read -r AT FINISHED BEGUN HELD && read -r stopped; } < "$1"
  RUN=${word%%,*} WRITER=0.6.0 STATUS=here
  [[ $AT == 0 && -z $stopped ]] || CHANGED=yes
  for daemon in $stopped; do mark_down "$daemon" "$UNKNOWN_RESTART"; done
}

open_files() {
  local directory
  directory=$(on_this_host "$HOME/.runbook")
  RUNS=$directory/$NAME-$(encode "${NAMESERVICE//\//_}") WRITER=''
  { [[ -d $RUNS ]] || mkdir -p "$RUNS"; } && : >> "$directory/$NAME.log" ||
    usage_error "$directory cannot be written." 'Set HOME to a directory of this user.'
  LOG=$directory/$NAME.log
  [[ -z $CHECK_ONLY ]] && type -P flock > /dev/null || return 0
  exec 9> "$directory/lock"
  flock -n 9 && return
  say 'Waiting for another runbook on this host, or for a command that an interrupted one has started.'
  flock -w 60 9 || usage_error "It still holds $directory/lock." 'Run this script again when it has ended.'
}
