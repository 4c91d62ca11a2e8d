#!/bin/sh
# As Hadoop's: the other one, on each host of the workers file. Of $0 it knows which is meant.
. "$(dirname -- "$(command -p readlink -f -- "$0" 2>/dev/null || echo "$0")")/hadoop-daemon.sh"
