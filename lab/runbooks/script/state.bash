# The state of a run, in format 2. It travels as the word after --continue. Each host stores the latest that it has
# seen, with its progress within a step, and so never repeats a step for an old word.

forget() {
  local entry
  local -a others=()
  for entry in "${KEPT[@]}"; do
    [[ $entry == "$1"=* ]] || others+=("$entry")
  done
  KEPT=("${others[@]}")
  unset "$1"
}

# keep NAME VALUE: sets a variable for the rest of the run, on every host.
keep() {
  forget "$1"
  [[ -z $2 && " $REMEMBERED " == *" $1 "* ]] || { encode "$2" && KEPT+=("$1=$ENCODED"); }
  eval "$1=\$2"
}

# Forgets what the steps have printed, but not what the operator has specified.
forget_notes() {
  local name
  for name in $NOTED; do [[ :$GIVEN: == *:"$name":* || " ${KEPT[*]}" != *" $name="* ]] || forget "$name"; done
}

signature() { checksum "$SCRIPT_ID $NAMENODE_HOSTS $JOURNALNODE_HOSTS $ZOOKEEPER_HOSTS $1"; }

load_word() {
  local entry value
  local -a fields
  IFS=, read -r -a fields <<< "$1"
  forget_notes
  RUN=${fields[1]} ROUND=${fields[2]} STAGE=${fields[3]} VISITED=${fields[4]} FROM=${fields[5]} KEPT=()
  for entry in $REMEMBERED; do eval "$entry="; done
  for entry in "${fields[@]:6}"; do
    printf -v value %b "${entry//%/\\x}"
    [[ " $VARIABLES $SETTINGS $REMEMBERED " != *" ${entry%%=*} "* ]] || keep "${entry%%=*}" "${value#*=}"
  done
  reset_progress 0
}

# AT is the step of this visit that is under way. Of its commands, BEGUN is the last change that was begun, and FINISHED
# the last that has succeeded. HELD is set while the step must not be left as it is, and BUSY is a daemon that is being
# started or stopped.
reset_progress() { AT=$1 FINISHED=0 BEGUN=0 HELD=0 BUSY=''; }

# A run has one file on each host. A line is appended at each change, and the last complete one counts.
save_state() {
  local IFS=,
  WORD=2,$RUN,$ROUND,$STAGE,$VISITED,$FROM,${KEPT[*]}
  [[ -n $CHECK_ONLY ]] ||
    printf '\n%s|.' "2|$WRITER|$STATUS|$AT $FINISHED $BEGUN $HELD $BUSY|$STARTED|$STORAGE|$WORD" >> "$RUNS/$RUN" ||
    usage_error "$RUNS/$RUN cannot be written."
}

load_state() {
  local line last='' progress word
  [[ $1 != *.state ]] || { load_first_format "$1"; return $?; }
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
  RUNS=$directory/$NAME-${NAMESERVICE//\//_} WRITER=$SCRIPT_ID
  LAST=$RUNS/last-$SCRIPT_ID
  { mkdir -p "$RUNS" && : >> "$directory/$NAME.log"; } ||
    usage_error "$directory cannot be written." 'Set HOME to a directory of this user.'
  LOG=$directory/$NAME.log
  [[ -z $CHECK_ONLY ]] && type -P flock > /dev/null || return 0
  exec 9> "$directory/lock"
  flock -n 9 && return 0
  say 'Waiting for another runbook here, or for a command of an interrupted one.'
  flock -w 60 9 || usage_error "It still holds $directory/lock." 'Run this script again when it has ended.'
}
