# Part of host-program.bash: hands a recursive rm over to src/tools/hosts/lab-rm.ts unless all its files are in the lab.
# It asks the kernel where they are, so it holds whatever the table has made of the paths.
function _halab_try_trash {
  local word lab=${HALAB_DIR:-${0%/homes/*}} last= parent applies=${HALAB_LOGIN-}
  for word; do
    case $word in --) break ;; --r* | -[rR]* | -[!-]*[rR]*) applies=1 ;; esac
  done
  [[ -n $applies ]] || return 0
  for word; do
    [[ -e $word || -L $word ]] || continue
    [[ $word == */* ]] && parent=${word%/*}/. || parent=.
    [[ $parent != "$last" ]] || continue
    last=$parent
    while [[ -d $parent && ! $parent -ef $lab && ! $parent -ef / ]]; do parent+=/..; done
    [[ ! $parent -ef $lab ]] || continue
    # Reading extra certificates would take most of Node's start.
    export NODE_EXTRA_CA_CERTS= HALAB_DIR=$lab
    exec "${HALAB_NODE:-node}" "$_halab_lab/run.cjs" lab-rm "$_halab_file" "$@" || exit
  done
}
