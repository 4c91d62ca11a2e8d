#!/bin/sh
# As Hadoop's. Of $0 the other one knows what is meant.
. "$(dirname -- "$(command -p readlink -f -- "$0" 2>/dev/null || echo "$0")")/start-all.sh"
