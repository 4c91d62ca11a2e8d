# Part of host-program.bash: hands a recursive rm over to src/tools/hosts/lab-rm.ts, which asks the kernel where the
# files are. So it holds whatever the table has made of the paths.
function _halab_try_trash {
  local word applies=${HALAB_LOGIN-}
  for word; do
    case $word in --) break ;; --r* | -[rR]* | -[!-]*[rR]*) applies=1 ;; esac
  done
  [[ -z $applies ]] || for word; do
    [[ -e $word || -L $word ]] || continue
    # Reading extra certificates would take most of Node's start.
    export NODE_EXTRA_CA_CERTS= HALAB_DIR=${HALAB_DIR:-${0%/homes/*}}
    exec "${HALAB_NODE:-node}" -- "$_halab_lab/run.cjs" lab-rm "$_halab_file" "$@" || exit
  done
}
