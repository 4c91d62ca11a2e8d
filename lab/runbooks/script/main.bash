# The command line.

read_arguments() {
  while (($# > 0)); do
    case $1 in
      --check) CHECK_ONLY=yes ;;
      --again) AGAIN=yes ;;
      --abandon) ABANDON=yes ;;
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
  [[ -z $AGAIN || -z $CONTINUE$ABANDON ]] || usage_error '--again excludes --continue and --abandon.'
  [[ -z $ABANDON || -z $CHECK_ONLY ]] || usage_error '--check excludes --abandon.'
}

# However the script ends, its last lines say what the run has left behind. Exit code 3 goes on elsewhere.
# Within a trap, a bare `return` would yield the script's exit status, so no function has one.
at_exit() {
  local status=$?
  if [[ -n $RUNNING && -z $INTERRUPTED && -n $REPLACES_NAME_DIRS ]]; then remember_storage; fi
  [[ -z $CHANGED || -n $CHECK_ONLY || $status == 3 ]] || list_leftovers
  rm -rf "$WORK"
}

main() {
  local name
  WORDS=("$@") ARGUMENTS=() OVERRIDES=() HOSTS=()
  for name in CHECK_ONLY AGAIN ABANDON YES PAUSE PORCELAIN CONTINUE CONFIRM LOG SHOWN MODE RUN RESTART SITE_FILES \
    ANSWERS LAST_OK RUNNING INTERRUPTED COMPARED REPEAT STATUS STATES STORAGE SECURITY OWN_ADDRESSES OWN_NAMES \
    OTHER_NAMES RESUMED; do eval "$name="; done
  STARTED=' ' OUT='' NOISE=0
  REMEMBERED='OWNER BEGAN GIVEN CHANGED CONFIRMED RUN_ID DOWN ASIDE POOLS WAS_ACTIVE CHECKED_AT AGREED'
  OPTIONS='that towards prints limit notes unless ended summary starts stops restart passes holds always moves repeats'
  OPTIONS+=' aside of within evidence renews'
  load_word 2,,0,0,0
  read_arguments "$@"
  WORK=$(mktemp -d) && mkdir "$WORK/cache" || exit 1
  trap at_exit EXIT
  trap 'trap "" HUP INT TERM PIPE; INTERRUPTED=yes; stop "The script was interrupted."' HUP INT TERM PIPE
  type -P hdfs > /dev/null || PATH+=:${HADOOP_HOME:-/nonexistent}/bin
  [[ $0 == /* ]] && SELF=$0 || SELF=$PWD/$0
  # The user of the daemons may be unable to read the present directory.
  cd / || exit 1
  open_files
  OWN_NAME=$(hostname)
  choose_run
  THIS_HOST=$(listed_name)
  say "$NAME for $NAMESERVICE, on $THIS_HOST. Log: $LOG"
  check_choices
  [[ -z $USES_HDFS ]] || check_hadoop
  [[ -n $RUN || -z $USES_HDFS ]] || check_cluster
  for name in $CHOICES $AT_START; do need "$name"; done
  check_choices
  place_steps
  [[ -z $BACKUP_DIR ]] || BACKUP_DIR=$(on_this_host "$BACKUP_DIR")
  [[ -n $RUN$CHECK_ONLY ]] || begin_run
  RUN_ID=${RUN_ID:-$RUN}
  for name in $VARIABLES THIS_HOST RUN_ID; do
    [[ -z ${!name+known} ]] || record value "$name" "${!name}"
  done
  if [[ -n $CHECK_ONLY ]]; then check_only; else run_stages; fi
}
