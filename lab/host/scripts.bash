# `sh FILE` and `bash FILE` on a lab host, for host.bash and host-program.bash.

# Sets _halab_words to the command that runs the host's script. On Red Hat systems, sh is bash too.
function _halab_script_call {
  local -a _halab_found
  local word is_login=
  _halab_words=(bash)
  for word; do
    case $word in
      --login) is_login=1 ;;
      # These would read no profile, or no host.bash.
      --* | -*[ip]*) is_login=; break ;;
      -*l*) is_login=1 ;;
      [!-]*) break ;;
    esac
  done
  [[ -z $is_login || -z ${HALAB_REMOTE-} ]] || _halab_words=(env HALAB_READS_PROFILES=1 bash --noprofile)
  while [[ ${1-} == -* && $1 != -*[!eluvx]* ]]; do _halab_words+=("$1"); shift; done
  if [[ ${1:--} != -* ]] && _halab_read_table; then
    _halab_path read "$1"
    # The lab's hdfs is not a shell script.
    [[ ! ${_halab_found[0]} -ef $HALAB_SCRIPTS/bin/${1##*/} ]] || _halab_words=()
    _halab_words+=("${_halab_found[0]}")
    shift
  fi
  _halab_words+=(${1+"$@"})
}
