# The command line, and the way through the stages.

read_arguments() {
  while (($# > 0)); do
    case $1 in
      --check) CHECK_ONLY=yes ;;
      --again) AGAIN=yes ;;
      --yes) YES=yes ;;
      --pause) PAUSE=yes ;;
      --porcelain) PORCELAIN=yes ;;
      --continue | --confirm)
        [[ -n $2 ]] || usage_error "$1 needs the word that the script has printed."
        if [[ $1 == --continue ]]; then CONTINUE=$2; else CONFIRM=$2; fi
        shift
        ;;
      -h | --help) sed -n '2,/^$/s/^# \{0,1\}//p' "$0" && exit ;;
      [A-Z]*=*)
        [[ " $AT_START $NOTED $SETTINGS " == *" ${1%%=*} "* ]] ||
          usage_error "${1%%=*} cannot be specified." "These can: $AT_START $SETTINGS"
        ARGUMENTS+=("$1")
        ;;
      *) usage_error "unknown argument $1" "Run: bash $NAME.sh --help" ;;
    esac
    shift
  done
  [[ -z $AGAIN || -z $CONTINUE ]] || usage_error '--again and --continue exclude each other.'
}

show_heading() {
  [[ ${HEADING[STEP]} != "$SHOWN" ]] || return 0
  SHOWN=${HEADING[STEP]}
  say
  say "$(wrapped "$(fill "$SHOWN")")"
}

perform() {
  local STEP=$1
  show_heading
  if ((STEP > CONFIGURES && CONFIGURES > 0)); then await_settings 'An earlier step has changed the configuration.'; fi
  release_held
  if ((BEGUN > FINISHED)); then run_step "$STEP" probe; fi
  if ((STEP == IRREVERSIBLE && BEGUN == 0)); then
    run_step "$STEP" guards
    ask irreversible "This step cannot be undone: $(fill "${HEADING[STEP]#*. }")."
  fi
  run_step "$STEP" run
}

is_open() { (($1 >= AT)) && is_for "$1" "$THIS_HOST" "$VISITED"; }

visit() {
  local step
  if ((STAGE == FIRST_CHANGE && VISITED == 0 && AT == 0)) && [[ -z $YES ]]; then
    ask begin "The preconditions have passed on every host. The next steps change the cluster. Impact: $IMPACT"
  fi
  for step in ${STAGES[STAGE]}; do
    is_open "$step" || continue
    # Checks are repeated after an interruption.
    if ((step > AT && STAGE >= FIRST_CHANGE)); then reset_progress "$step"; fi
    perform "$step"
  done
}

# The hosts of the remaining visits, in order.
route() {
  local stage host from=$FROM skip=$VISITED
  for ((stage = STAGE; stage < ${#STAGES[@]}; stage++)); do
    for host in $(visits "$stage" "$from"); do
      if contains "$LOST_HOSTS" "$host"; then skip=$((skip - 1)) && continue; fi
      ((skip-- > 0)) || echo "$host"
      from=$host
    done
    skip=0
  done | uniq
}

hand_over() {
  record next "$1" "$(token)"
  [[ -z $PORCELAIN ]] || echo "@route $(route | paste -s -d ' ' -)"
  say
  if may_skip "$1"; then say "If $1 is lost, run again here with LOST_HOSTS=${LOST_HOSTS:+$LOST_HOSTS,}$1"; fi
  say "Next, on $1:"
  say "  bash $NAME.sh --continue $(token)"
  exit 3
}

run_stages() {
  local host last position
  while ((STAGE < ${#STAGES[@]})); do
    last=$FROM position=0
    for host in $(visits "$STAGE" "$FROM"); do
      contains "$LOST_HOSTS" "$host" || last=$host
      ((position++ >= VISITED)) || continue
      if contains "$LOST_HOSTS" "$host"; then say "Skipping $host, which is lost."
      elif is_here "$host"; then THIS_HOST=$host && visit
      else hand_over "$host"; fi
      VISITED=$position
      reset_progress 0
      save_state
    done
    STAGE=$((STAGE + 1)) VISITED=0 FROM=$last
    save_state
  done
  say
  say "$NAME is complete."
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
    return
  fi
  host=$(visits "$STAGE" "$FROM" | sed -n "$((VISITED + 1))p")
  if is_here "${host:-$FROM}"; then
    THIS_HOST=${host:-$FROM}
    for step in ${STAGES[STAGE]}; do
      is_open "$step" || continue
      STEP=$step
      show_heading
      run_step "$step" guards || status=1
      break
    done
  else say "The run $RUN has gone on to $host."; fi
  reset_progress 0
  if ((${#STANDING[@]} > 0)); then check_here "${STANDING[@]}" || status=1; fi
  return "$status"
}

main() {
  local name
  ARGUMENTS=() KEPT=() OVERRIDES=() HOSTS=()
  CHECK_ONLY='' AGAIN='' YES='' PAUSE='' PORCELAIN='' CONTINUE='' CONFIRM='' CONFIRMED='' LOG='' SHOWN='' MODE=''
  RUN='' REPLACED='' RESTART='' SITE_FILES='' ANSWERS='' CONFIRMED_LAST='' STAGE=0 VISITED=0 STOPPED=' ' STARTED=' '
  reset_progress 0
  read_arguments "$@"
  WORK=$(mktemp -d) && mkdir "$WORK/cache" || exit 1
  trap 'rm -rf "$WORK"' EXIT
  trap 'trap "" HUP INT TERM PIPE; stop "The script was interrupted."' HUP INT TERM PIPE
  # The user of the daemons may be unable to read the present directory.
  cd / || exit 1
  open_files
  OWN_NAME=$(hostname) OWN_ADDRESSES=$({ hostname -I; hostname -i; } 2> /dev/null | tr '\n' ' ')
  choose_run
  THIS_HOST=$(listed_name)
  say "$NAME for $NAMESERVICE, on $THIS_HOST. Log: $LOG"
  check_choices
  [[ -z $USES_HADOOP ]] || check_hadoop
  if [[ -z $RUN && -n $USES_HADOOP ]]; then check_cluster; fi
  for name in $CHOICES $AT_START; do need "$name"; done
  check_choices
  place_steps
  [[ -z $BACKUP_DIR ]] || BACKUP_DIR=$(on_this_host "$BACKUP_DIR")
  for name in $VARIABLES THIS_HOST; do
    [[ -z ${!name+known} ]] || record value "$name" "${!name}"
  done
  if [[ -n $CHECK_ONLY ]]; then
    check_only
    exit
  fi
  [[ -n $RUN ]] || RUN=$(date +%Y%m%d-%H%M%S).$$ FROM=$THIS_HOST
  [[ -z $REPLACED ]] || cp "$STATE" "$STATE.$REPLACED"
  save_state
  run_stages
}
