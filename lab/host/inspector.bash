# Usage: bash -p inspector.bash DIRECTORY. Answers src/cluster/process/inspector.ts from outside the confinement.
# Each line of the input names a directory, whose `words` are a working directory and a command.
while IFS= read -r request; do
  box=$1/$request
  {
    words=()
    while IFS= read -r -d '' word; do words+=("$word"); done < "$box/words"
    case ${words[1]##*/} in
      fuser | grep | lsof | netstat | ss) cd "${words[0]}" && (exec -a "${words[1]##*/}" "${words[@]:1}") ;;
      *) false ;;
    esac < /dev/null > "$box/out" 2> "$box/err"
    echo $? > "$box/status"
  } &
done
rm -rf -- "$1"
