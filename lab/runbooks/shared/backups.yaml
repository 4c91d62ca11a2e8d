# The commands behind `copy:` and `room:`. src/runbook/backups.ts fills in the words in angle brackets.

# A running daemon renames and purges files, so one that has vanished is skipped. One pass is then always enough.
copy-storage: |-
  copy=$(mktemp -d "$BACKUP_DIR/<name>-XXXXXX") && mkdir "$copy/current" &&
    (for file in "<directory>"/current/*; do cp -RHp "$file" "$copy/current" || test ! -e "$file" || exit; done) &&
    ls "$copy/current/VERSION"

copy-name-dirs: |-
  echo "$NAME_DIRS" | tr , '\n' | (while read -r dir; do
    echo "$dir" | grep -q '^/' || exit
    test ! -e "$dir/current" || { copy=$(mktemp -d "$BACKUP_DIR/name-XXXXXX") && mkdir "$copy/current" &&
      cp -RHp "$dir/current/." "$copy/current" && echo "copied $dir to $copy"; } || exit
  done)

# A file such as container-executor.cfg may be readable only by root.
copy-configuration: |-
  copy=$(mktemp -d "$BACKUP_DIR/conf-XXXXXX") && cp -Lp "$CONF_DIR/hdfs-site.xml" "$copy" &&
    { cp -RLp "$CONF_DIR/." "$copy" || echo skipped what is unreadable; }

# Succeeds if the size, in KB, fits into the directory or its nearest parent that exists. A NameNode on that volume
# enters safe mode unless dfs.namenode.resource.du.reserved remains free.
has-room: |-
  needed=$(<size>) && dir="<directory>" && echo "$dir" | grep -q '^/' &&
    until test -e "$dir"; do dir=$(dirname "$dir"); done && test -w "$dir" &&
    reserved=$(hdfs getconf -confKey dfs.namenode.resource.du.reserved |
      awk '{unit = index("kmgt", tolower(substr($1, length($1)))); printf "%.0f", $1 * 1024 ^ unit / 1024}') &&
    test -n "$reserved" && free=$(df -Pk "$dir" | awk 'NR == 2 {print $4}') &&
    echo "$free KB are free, and $((needed + reserved)) needed" && test "$free" -gt "$((needed + reserved))"

size-of-image: |-
  du -k "$NAME_DIR"/current/fsimage_* 2> /dev/null | sort -n | awk '{size = $1} END {print size + 0}'

# It includes the image of the next checkpoint.
size-of-copy: |-
  echo "<directory>" | tr , '\n' | while read -r dir; do du -k "$dir"/current/* 2> /dev/null; done |
    awk '{sum += $1} /fsimage_/ && $1 > image {image = $1} END {printf "%.0f", sum * 1.1 + image}'
