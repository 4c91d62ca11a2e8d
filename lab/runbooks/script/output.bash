# Output and the log.

log() {
  local now
  [[ -n $LOG ]] || return 0
  printf -v now '%(%F %T)T' -1 2> /dev/null || now=$(date '+%F %T')
  printf '%s %s\n' "$now" "$*" >> "$LOG"
}

# Paths and the daemons' answers can contain control characters, which must not reach the terminal.
say() {
  local text=$*
  [[ ${text//$'\n'/} != *[[:cntrl:]]* ]] || text=$(printf %s "$text" | tr -d '\000-\010\013-\037\177')
  printf '%s\n' "$text"
  log "$text"
}

# indented TEXT: prints each of its lines after two spaces.
indented() { [[ -z $1 ]] || say "  ${1//$'\n'/$'\n'  }"; }

wrapped() { if ((${#1} <= 100)); then printf %s "$1"; else printf '%s\n' "$1" | fold -s -w 100 | sed 's/ *$//'; fi; }

encode() {
  local LC_ALL=C rest=$1 byte
  ENCODED=''
  while [[ $rest =~ ^([A-Za-z0-9._/:=+-]*)([^A-Za-z0-9._/:=+-].*)$ ]]; do
    rest=${BASH_REMATCH[2]}
    printf -v byte %d "'${rest:0:1}"
    printf -v ENCODED '%s%s%%%02X' "$ENCODED" "${BASH_REMATCH[1]}" $((byte & 255))
    rest=${rest:1}
  done
  ENCODED+=$rest
}

checksum() { printf %s "$*" | cksum | { read -r sum _ && echo "$sum"; }; }

# record KIND FIELD...: with --porcelain, prints one line for programs. The fields are percent-encoded.
record() {
  [[ -n $PORCELAIN ]] || return 0
  local line="@$1" field
  for field in "${@:2}"; do encode "$field" && line+=" $ENCODED"; done
  printf '%s\n' "$line"
}

# fill TEXT: replaces {NAME}, $NAME and ${NAME:-default} with the values that are known.
fill() {
  local rest=$1 text='' name pattern='[$][{]([A-Z_]+):-[a-z0-9]+[}]|[$]([A-Z_]+)|[{]([A-Z_]+)[}]'
  while [[ $rest =~ $pattern ]]; do
    name=${BASH_REMATCH[1]}${BASH_REMATCH[2]}${BASH_REMATCH[3]}
    text+=${rest%%"${BASH_REMATCH[0]}"*}${!name-$name}
    rest=${rest#*"${BASH_REMATCH[0]}"}
  done
  printf %s "$text$rest"
}

# usage_error MESSAGE [REMEDY]
usage_error() {
  say "$(wrapped "$NAME.sh: $1")"
  [[ -z $2 ]] || say "$(wrapped "$2")"
  exit 2
}

# stop REASON [DETAIL]: ends the script, but not the run.
stop() {
  record stopped "$1"
  say
  say "$(wrapped "STOPPED on ${THIS_HOST:-$(hostname)}: $1")"
  indented "$2"
  [[ -z $CHECK_ONLY && -n $RUN ]] || exit 1
  [[ -z $RUNNING ]] || release_held
  say
  if [[ -n $CHANGED ]]; then list_choices
  else say "Nothing has been changed. To begin again, run here: bash $NAME.sh"; fi
  exit 1
}
