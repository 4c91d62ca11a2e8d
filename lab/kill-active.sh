#!/bin/sh
# Kills the active NameNode under load and reports the outage and the phases of the failover. Starts the lab first if
# it is not running. The options are those of `halab kill-active` (--rounds N, --target active|zkfc|zk-leader|jn|host,
# --max-outage DURATION, --with COMMAND, --on HOST, --verbose, --json, --name NAME, --dir DIR). Exits with 0 only if
# service resumed (within --max-outage), no acknowledged write was lost, and no two NameNodes were writable at once.
here=$(dirname -- "$(command -p readlink -f -- "$0" 2>/dev/null || echo "$0")")

# `halab up` with those of the options that say which lab, blanks and all: each is moved behind the others, the rest
# dropped.
bring_up() {
  left=$#
  while [ "$left" -gt 0 ]; do
    case $1 in
      --name|--dir)
        if [ "$left" -gt 1 ]; then
          set -- "$@" "$1" "$2"
          shift; left=$((left - 1))
        else
          set -- "$@" "$1"
        fi ;;
      --name=*|--dir=*) set -- "$@" "$1" ;;
    esac
    shift; left=$((left - 1))
  done
  "$here/bin/halab" up "$@"
}

for argument; do
  case $argument in
    --help|-h) exec "$here/bin/halab" kill-active --help ;;
  esac
done
bring_up "$@" >&2 || exit 1
exec "$here/bin/halab" kill-active "$@"
